package io.roster.registry.instances.registration;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Outcome;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.Instance;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.Op;

/**
 * Keeps registrations for another TTL. A heartbeat writes the record and leaves the
 * instance alone, so that no caller of the service sees it. What this replica has written
 * less than a third of the TTL ago is not written again: at least two thirds of the TTL
 * are left. Safe for use by many threads; nothing in it blocks.
 */
@RequiredArgsConstructor
final class Heartbeats {

	/** A record is written at most so often in its TTL. */
	private static final int WRITES_PER_TTL = 3;

	private final RegistrationNodes nodes;

	private final LongSupplier ticker;

	/** By record, when the last write of this replica was sent that was confirmed. */
	private final Map<String, Long> written = new ConcurrentHashMap<>();

	/**
	 * Keeps a registration.
	 * @param id the name in messages
	 * @param lookup finds the registration
	 * @param expected whether it is what the caller means. What is not found so is gone,
	 * if the ensemble says so, too
	 * @param caller who asks
	 * @return reads the instance, which only some callers need
	 */
	CompletableFuture<Supplier<Registered>> heartbeat(String id, RegistrationLookup lookup,
			Predicate<Registration> expected, RegistrationOwner caller) {
		Znodes znodes = this.nodes.znodes();
		Registration mirrored = lookup.mirrored();
		return ((mirrored.isComplete() && expected.test(mirrored)) ? CompletableFuture.completedFuture(mirrored)
				: lookup.ask(znodes).thenApply((asked) -> {
					if (asked.isComplete() && !expected.test(asked)) {
						throw Registrations.gone(id);
					}
					return asked;
				}))
			.thenCompose((found) -> write(znodes, id, lookup, found, caller, Registrations.TRIES));
	}

	private CompletableFuture<Supplier<Registered>> write(Znodes znodes, String id, RegistrationLookup lookup,
			Registration found, RegistrationOwner caller, int tries) {
		Node instance = found.instanceNode();
		String recordPath = found.recordPath();
		RegistrationRecord record = found.record();
		if (instance == null || (recordPath != null && record == null)) {
			throw Registrations.gone(id);
		}
		if (recordPath == null || record == null) {
			throw Registrations.foreign(id);
		}
		caller.requireOwn(id, record);
		long now = this.ticker.getAsLong();
		Long last = this.written.get(recordPath);
		if (last != null && now - last < record.ttl().toNanos() / WRITES_PER_TTL) {
			return CompletableFuture.completedFuture(() -> registered(instance, record.ttl(), last));
		}
		List<Op> ops = List.of(Op.check(instance.path(), Znodes.ANY), Op.setData(recordPath,
				Objects.requireNonNull(found.recordNode()).data(), Registration.version(found.recordNode())));
		return znodes.commit(ops).thenCompose((reply) -> {
			if (reply.outcome() == Outcome.BAD_VERSION && tries > 1) {
				// Another replica has written, perhaps more than a heartbeat.
				return lookup.ask(znodes).thenCompose((asked) -> write(znodes, id, lookup, asked, caller, tries - 1));
			}
			if (!reply.decided().isDone()) {
				this.written.remove(recordPath);
				throw Registrations.gone(id);
			}
			this.written.put(recordPath, now);
			return CompletableFuture.completedFuture(() -> registered(instance, record.ttl(), now));
		});
	}

	/** A write to a record was confirmed, which was sent at a time of the ticker. */
	void wrote(String recordPath, long sent) {
		this.written.put(recordPath, sent);
	}

	/** The record is gone. */
	void forget(String recordPath) {
		this.written.remove(recordPath);
	}

	Registered registered(Node node, Duration ttl, long sent) {
		Instance instance = this.nodes.parse(node);
		if (instance == null) {
			throw new IllegalStateException(node.path() + " is no instance");
		}
		Duration left = ttl.minusNanos(this.ticker.getAsLong() - sent);
		return new Registered(instance, ttl, left.isNegative() ? Duration.ZERO : left);
	}

	/**
	 * An instance that is kept by heartbeats.
	 *
	 * @param instance the instance
	 * @param ttl how long it stays after a heartbeat
	 * @param expiresIn for how long it surely stays from now on: counted from the moment
	 * when its last write was sent, never below zero
	 */
	record Registered(Instance instance, Duration ttl, Duration expiresIn) {
	}

}
