package io.roster.registry.instances.registration;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.roster.coordination.thread.Tasks;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.registration.Heartbeats.Registered;
import io.roster.registry.instances.registration.Registration.OperatorEdit;
import io.roster.registry.instances.registration.RegistrationPlan.Kind;
import io.roster.registry.instances.registration.RegistrationRecord.ClientData;
import io.roster.registry.instances.registration.RegistrationWriter.Planner;
import io.roster.registry.instances.registration.RegistrationWriter.Write;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Registers instances for programs that have no ZooKeeper session of their own. Clients
 * of Roster's own API get an id. Clients of other protocols choose the id themselves, and
 * repeat the registration: that changes the instance in its place.
 * <p>
 * {@link Registration} says what stands in ZooKeeper, and what to write.
 * {@link RegistrationWriter} sends it, and looks again if somebody else was first.
 * {@link ClientStates} reads what was written.
 * <p>
 * When a change completes, the lists of this replica have it. All calls end within ten
 * seconds: exceptionally with {@link ProblemException}, with a {@link KeeperException},
 * or with a {@link TimeoutException}. A call whose answer is lost fails, and what it may
 * have registered goes with its TTL. Safe for use by many threads; nothing in it blocks.
 */
public final class Registrations {

	private final RegistrationTable table;

	private final RegistrationLimits limits;

	private final RegistrationWriter writer;

	private final Heartbeats heartbeats;

	private final OwnApiRegistrations ownApi;

	private final Clock clock;

	/**
	 * The records of instances with checks whose clients were told that the answer is
	 * lost. Such an instance would stay for as long as its checks pass.
	 */
	private final Set<String> unconfirmed = ConcurrentHashMap.newKeySet();

	/**
	 * Registers instances.
	 * @param table where they stand
	 * @param limits how much they may take
	 * @param ticker nanoseconds of a monotonic clock
	 * @param clock the time of day
	 */
	Registrations(RegistrationTable table, RegistrationLimits limits, LongSupplier ticker, Clock clock) {
		this.table = table;
		this.limits = limits;
		this.writer = new RegistrationWriter(limits, ticker);
		this.heartbeats = new Heartbeats(table, this.writer, ticker);
		this.ownApi = new OwnApiRegistrations(table, this.writer, this.heartbeats, clock, this::endIfUnconfirmed);
		this.clock = clock;
	}

	/**
	 * Registers an instance, or changes it if it is there.
	 * @param key the client's name for it
	 * @param said what the client says
	 * @param caller who asks
	 * @return completes when the ensemble has committed it
	 * @throws io.roster.discovery.InstanceTooLargeException if the data is too large
	 */
	public CompletableFuture<Void> register(RegistrationKey key, ClientRegistration said, RegistrationOwner caller) {
		return register(key, said, (before) -> said.checks(), caller);
	}

	/**
	 * The same with checks that depend on those that the instance has.
	 * @param key the client's name for it
	 * @param said what the client says
	 * @param checks makes the checks of those that are there; called again if somebody
	 * else changes them meanwhile
	 * @param caller who asks
	 * @return completes when the ensemble has committed it
	 * @throws io.roster.discovery.InstanceTooLargeException if the data is too large
	 */
	public CompletableFuture<Void> register(RegistrationKey key, ClientRegistration said,
			UnaryOperator<List<HealthCheck>> checks, RegistrationOwner caller) {
		return change(checkedId(key, said), caller, registering(key, said, (fields) -> false, checks, caller));
	}

	/**
	 * Registers an instance that may have been registered anew since the call was made.
	 * @param key the client's name for it
	 * @param said what is said of it
	 * @param newer whether the fields that are registered are newer: then they stay, for
	 * another TTL
	 * @param caller who asks
	 * @return completes when the ensemble has committed it
	 * @throws io.roster.discovery.InstanceTooLargeException if the data is too large
	 */
	public CompletableFuture<Void> registerUnlessOlder(RegistrationKey key, ClientRegistration said,
			Predicate<JsonNode> newer, RegistrationOwner caller) {
		return change(checkedId(key, said), caller, registering(key, said, newer, (before) -> said.checks(), caller));
	}

	/** Returns the registration id, and throws at once if the data is too large. */
	private String checkedId(RegistrationKey key, ClientRegistration said) {
		String id = key.registrationId();
		InstanceFormat.write(said.service(), id, this.clock.instant(), said.data());
		return id;
	}

	/**
	 * Writes a new instance without asking ZooKeeper first. If the mirror lacks a record
	 * that stands, the write fails, and the next try reads it.
	 */
	CompletableFuture<Void> registerImported(RegistrationKey key, ClientRegistration said) {
		RegistrationOwner server = RegistrationOwner.SERVER;
		RegistrationLookup lookup = lookup(key.registrationId());
		Registration found = lookup.mirrored();
		if (found.recordNode() != null) {
			return register(key, said, server);
		}
		Planner planner = registering(key, said, (fields) -> false, (before) -> said.checks(), server);
		return Tasks.bounded(change(this.table.znodes(), lookup, found, server, planner));
	}

	/**
	 * Whether the copies of reserves must make room for the instances at home.
	 * @return {@code true} if a list of names in ZooKeeper is nearly full
	 */
	public boolean isCrowded() {
		return this.limits.isCrowded();
	}

	private Planner registering(RegistrationKey key, ClientRegistration said, Predicate<JsonNode> newer,
			UnaryOperator<List<HealthCheck>> checks, RegistrationOwner caller) {
		return (found, last) -> {
			ClientData before = found.client();
			caller.requireOwn(key.id(), found.record());
			if (found.isJoined() && before != null && newer.test(before.fields())) {
				return found.renew();
			}
			ClientRegistration next = said.withChecks(checks.apply(found.checks()));
			Predecessors predecessors = (before != null) ? Predecessors.NONE
					: Predecessors.find(this.table, String.valueOf(found.recordPath()), next, caller);
			return predecessors.succession(found, next, caller, this.clock.instant(), last);
		};
	}

	/** Finds a registration, and changes it with a {@link Write}. */
	private CompletableFuture<Void> change(String registrationId, @Nullable RegistrationOwner limited,
			Planner planner) {
		RegistrationLookup lookup = lookup(registrationId);
		Znodes znodes = this.table.znodes();
		return Tasks.bounded(lookup.find(znodes)
			.thenCompose(this::withPredecessorsShown)
			.thenCompose((found) -> change(znodes, lookup, found, limited, planner)));
	}

	private CompletableFuture<Void> change(Znodes znodes, RegistrationLookup lookup, Registration found,
			@Nullable RegistrationOwner limited, Planner planner) {
		Write write = new Write(znodes, limited, () -> lookup.ask(znodes).thenCompose(this::withPredecessorsShown),
				planner);
		return this.writer.write(write, found)
			.thenApply((written) -> written.reply().required())
			.thenCompose((done) -> this.table.caughtUp());
	}

	/**
	 * ZooKeeper was asked for the missing record. The mirrors catch up with its answer.
	 */
	private CompletableFuture<Registration> withPredecessorsShown(Registration found) {
		return (found.client() != null) ? CompletableFuture.completedFuture(found)
				: this.table.caughtUp().thenApply((done) -> found);
	}

	private RegistrationLookup lookup(String registrationId) {
		return new RegistrationLookup(this.table, RegistrationRecord.path(registrationId));
	}

	/**
	 * Registers an instance, and chooses its id.
	 * @param said what the client says. With checks, the instance needs no heartbeat
	 * @param caller who asks
	 * @return the instance, when the ensemble has committed it
	 * @throws io.roster.discovery.InstanceTooLargeException if the data is too large
	 */
	CompletableFuture<Registered> register(ClientRegistration said, RegistrationOwner caller) {
		return this.ownApi.register(said, caller);
	}

	private void endIfUnconfirmed(String recordPath, CompletableFuture<?> answer) {
		CompletableFuture<?> unused = answer.whenComplete((done, failure) -> {
			if (failure instanceof TimeoutException
					|| (failure instanceof KeeperException lost && Outcome.of(lost.code()) == Outcome.LOST)) {
				this.unconfirmed.add(recordPath);
			}
		});
	}

	/** Ends what was registered although its client was told otherwise. */
	void endUnconfirmed() {
		if (this.unconfirmed.isEmpty() || this.table.znodes().session() == 0) {
			return;
		}
		for (String recordPath : List.copyOf(this.unconfirmed)) {
			this.unconfirmed.remove(recordPath);
			endIfUnconfirmed(recordPath, withdraw(new RegistrationLookup(this.table, recordPath)));
		}
	}

	/**
	 * Writes results of the checks of an instance, or removes checks. Changes the status
	 * of the instance if the checks say so. Checks that stay the same are not written.
	 * @param registrationId the registration, as {@link RegistrationKey#registrationId}
	 * names it
	 * @param name what its client calls it, for messages
	 * @param change makes the checks of those that are there; called again if somebody
	 * else changes them meanwhile
	 * @param caller who asks
	 * @return completes when the ensemble has committed it
	 */
	public CompletableFuture<Void> changeChecks(String registrationId, String name,
			UnaryOperator<List<HealthCheck>> change, RegistrationOwner caller) {
		return change(registrationId, null,
				(found, last) -> found.changeChecks(name, change, caller, this.clock.instant()));
	}

	/** Writes a result that this server has found to the matching checks. */
	public CompletableFuture<Void> report(String id, Predicate<HealthCheck> which, HealthCheck.State state,
			String output) {
		UnaryOperator<HealthCheck> report = (check) -> which.test(check) ? check.reported(state, output) : check;
		return changeChecks(id, id, (checks) -> checks.stream().map(report).toList(), RegistrationOwner.SERVER);
	}

	/**
	 * Adds checks to an instance, if there is room for them.
	 * @param registrationId the registration, as {@link RegistrationKey#registrationId}
	 * names it
	 * @param name what its client calls it, for messages
	 * @param change makes the checks of those that are there; called again if somebody
	 * else changes them meanwhile
	 * @param caller who asks
	 * @return completes when the ensemble has committed it
	 */
	public CompletableFuture<Void> addChecks(String registrationId, String name,
			UnaryOperator<List<HealthCheck>> change, RegistrationOwner caller) {
		return change(registrationId, caller,
				(found, last) -> found.changeChecks(name, change, caller, this.clock.instant()));
	}

	/**
	 * Sets a status above what the client says of its instance, as an operator does. It
	 * stays when the client registers again.
	 * @param key the client's name for it
	 * @param status the status; {@code null} so that the client's own counts again. UP
	 * ends when the client's own status changes
	 * @param caller who asks
	 * @return completes when the ensemble has committed it
	 */
	public CompletableFuture<Void> overrideStatus(RegistrationKey key, @Nullable InstanceStatus status,
			RegistrationOwner caller) {
		return overrideStatus(key, status, null, null, caller);
	}

	/**
	 * The same with a word that only clients of the same protocol see, and a reason.
	 * @param key the client's name for it
	 * @param status the status
	 * @param text the word of the client's protocol for the status, {@code null} for the
	 * usual one
	 * @param reason why, for people; {@code null} if nobody says it
	 * @param caller who asks
	 * @return completes when the ensemble has committed it
	 */
	public CompletableFuture<Void> overrideStatus(RegistrationKey key, @Nullable InstanceStatus status,
			@Nullable String text, @Nullable String reason, RegistrationOwner caller) {
		Map<String, @Nullable String> setting = (status != null && reason != null)
				? StatusSetting.entries(status, caller.author(reason), this.clock.instant()) : StatusSetting.none();
		OperatorEdit edit = new OperatorEdit(true, status, text, setting, Long.MAX_VALUE);
		return change(key.registrationId(), null,
				(found, last) -> found.edit(key.id(), edit, caller, this.clock.instant()));
	}

	/**
	 * Adds metadata to an instance, as an operator does. It stays when the client
	 * registers again.
	 * @param key the client's name for it
	 * @param metadata the entries to set; the others stay
	 * @param caller who asks
	 * @return completes when the ensemble has committed it
	 */
	public CompletableFuture<Void> addMetadata(RegistrationKey key, Map<String, String> metadata,
			RegistrationOwner caller) {
		OperatorEdit edit = new OperatorEdit(false, null, null, metadata, Long.MAX_VALUE);
		return change(key.registrationId(), caller,
				(found, last) -> found.edit(key.id(), edit, caller, this.clock.instant()));
	}

	/**
	 * Changes the status of an instance, or its metadata, or both, in one transaction
	 * with something else.
	 * @param instance an instance whose record
	 * {@linkplain ClientStates#keepsOperatorEdits keeps what operators say}
	 * @param status the status. UP takes back what was set above the client's own status,
	 * and {@code null} changes nothing of it
	 * @param metadata entries to be set, and with the value {@code null} removed
	 * @param together further operations: all are done, or none
	 * @return the instance after the change
	 */
	CompletableFuture<Instance> edit(Instance instance, @Nullable InstanceStatus status,
			Map<String, @Nullable String> metadata, List<Op> together) {
		OperatorEdit edit = new OperatorEdit(status != null, (status != InstanceStatus.UP) ? status : null, null,
				metadata, instance.czxid());
		Planner planner = (found, last) -> found
			.edit(instance.id(), edit, RegistrationOwner.SERVER, this.clock.instant())
			.precededBy(together);
		return Tasks.bounded(change(String.valueOf(instance.registrationId()), null, planner)
			.thenCompose((done) -> RegistrationLookup.read(this.table.znodes(), instance.path()))
			.thenApply((node) -> node.map(this.table.layout()::parse)
				.orElseThrow(() -> Registration.gone(instance.id()))));
	}

	/**
	 * Keeps an instance for another TTL.
	 * @param id the name of its znode
	 * @param caller who asks
	 * @return the instance
	 */
	CompletableFuture<Registered> heartbeat(String id, RegistrationOwner caller) {
		return Tasks.bounded(this.heartbeats
			.heartbeat(id, RegistrationLookup.ofInstance(this.table, id), Registration::isComplete, caller)
			.thenApply(Supplier::get));
	}

	/**
	 * Keeps an instance for another TTL.
	 * @param key the client's name for it
	 * @param expected whether the fields that were registered are those that the client
	 * means; if not, the registration is gone
	 * @param caller who asks
	 * @return completes when the instance surely stays
	 */
	public CompletableFuture<Void> heartbeat(RegistrationKey key, Predicate<JsonNode> expected,
			RegistrationOwner caller) {
		return Tasks.bounded(this.heartbeats.heartbeat(key.id(), lookup(key.registrationId()), (found) -> {
			ClientData client = found.client();
			return found.isJoined() && client != null && expected.test(client.fields());
		}, caller).thenAccept((registered) -> {
		}));
	}

	/**
	 * Ends a registration in good order: consumers drop the instance at once.
	 * @param id the name of its znode
	 * @param caller who asks
	 * @return whether it was there, when it is gone
	 */
	CompletableFuture<Boolean> deregister(String id, RegistrationOwner caller) {
		return end(RegistrationLookup.ofInstance(this.table, id), (found, last) -> found.deregister(id, caller));
	}

	/**
	 * Ends a registration in good order: consumers drop the instance at once.
	 * @param key the client's name for it
	 * @param caller who asks
	 * @return whether it was there, when it is gone
	 */
	public CompletableFuture<Boolean> deregister(RegistrationKey key, RegistrationOwner caller) {
		return end(lookup(key.registrationId()), (found, last) -> found.deregister(key.id(), caller));
	}

	/**
	 * Ends an instance that may come back, although its client has not deregistered.
	 * Consumers drop the instance at once. What operators have said stays, as after an
	 * expiry.
	 * @param key the client's name for it
	 * @return whether it was there, when it is gone
	 */
	public CompletableFuture<Boolean> withdraw(RegistrationKey key) {
		return withdraw(lookup(key.registrationId()));
	}

	private CompletableFuture<Boolean> withdraw(RegistrationLookup lookup) {
		return end(lookup, (found, last) -> found.withdraw(this.table.at(found.address())));
	}

	private CompletableFuture<Boolean> end(RegistrationLookup lookup, Planner planner) {
		Znodes znodes = this.table.znodes();
		Write write = new Write(znodes, null, () -> lookup.ask(znodes), planner);
		return Tasks.bounded(lookup.find(znodes)
			.thenCompose((found) -> this.writer.write(write, found))
			.thenApply((written) -> written.plan().kind() == Kind.END && written.reply().isDone())
			.thenCompose((there) -> this.table.caughtUp().thenApply((done) -> there)));
	}

	/** Nobody remembers what is gone. */
	void forget(String recordPath) {
		this.writer.forget(recordPath);
	}

}
