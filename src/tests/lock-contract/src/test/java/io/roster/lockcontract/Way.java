package io.roster.lockcontract;

import java.io.IOException;
import java.util.Set;

/** The ways to take a lock, each with its exceptions from the strictest contract. */
@SuppressWarnings("ImmutableEnumChecker")
enum Way {

	REST(RestProgram::new),

	LOCK_CLIENT(Caller.of(Calls::lockClient), Trait.RELEASES_AT_STOP),

	METHOD(Caller.of(Calls::method, LockedMethods.class)),

	SEVERAL_LOCKS(Caller.of(Calls::severalLocks, LockedMethods.class)),

	TRANSACTION(Caller.of(Calls::inTransaction, LockedMethods.class, Application.WithTransactions.class)),

	FUTURE(Caller.of(Calls::future, LockedMethods.class)),

	ASYNC(Caller.of(Calls::async, LockedMethods.class, Application.WithAsync.class)),

	MONO(Caller.of(Calls::mono, LockedMethods.class)),

	FLUX(Caller.of(Calls::flux, LockedMethods.class)),

	SUSPEND(Caller.of(Calls::suspending, Coroutines.class)),

	FLOW(Caller.of(Calls::flow, Coroutines.class)),

	CRON(Scheduler.of("cron=* * * * * *"), Trait.POLLS),

	FIXED_RATE(Scheduler.of("fixedRate=1s"), Trait.POLLS),

	FIXED_DELAY(Scheduler.of("fixedDelay=1s"), Trait.POLLS),

	HTTP_REGISTRY(Caller.of(Calls::registry), Trait.RELEASES_AT_STOP),

	ZOOKEEPER_REGISTRY(Caller.of(Calls::registry, Application.WithZooKeeper.class), Trait.RELEASES_AT_STOP,
			Trait.REPORTS_LOSS_LATE),

	SHEDLOCK(Caller.of(Calls::shedLock), Trait.POLLS),

	LEADER_ELECTION(Candidate::ofRoster),

	HTTP_LEADER_INITIATOR(Candidate::ofHttpRegistry, Trait.REPORTS_LOSS_LATE),

	ZOOKEEPER_LEADER_INITIATOR(Candidate::ofZooKeeperRegistry, Trait.RESIGNS_IN_DOUBT, Trait.REPORTS_LOSS_LATE),

	COMMAND(ShellJob::start);

	private final Factory factory;

	private final Set<Trait> traits;

	Way(Factory factory, Trait... traits) {
		this.factory = factory;
		this.traits = Set.of(traits);
	}

	Contender start(Settings settings) throws IOException {
		return this.factory.start(settings);
	}

	boolean has(Trait trait) {
		return this.traits.contains(trait);
	}

	enum Trait {

		/** The client does not wait in the queue, but tries again later. */
		POLLS,

		/** A stop does not wait for the work. The client reports the lock as lost. */
		RELEASES_AT_STOP,

		/** The client may give up its lock during a short cut. */
		RESIGNS_IN_DOUBT,

		/** The next holder may begin before the client has noticed an expiry. */
		REPORTS_LOSS_LATE

	}

	interface Factory {

		Contender start(Settings settings) throws IOException;

	}

}
