package io.roster.registry.instances.registration;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.roster.coordination.Node;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.Instance;
import io.roster.registry.instances.registration.RegistrationWriter.Write;
import io.roster.registry.instances.registration.RegistrationWriter.Written;
import lombok.RequiredArgsConstructor;

/**
 * Keeps registrations for another TTL. A heartbeat writes the record and leaves the
 * instance alone, so that no caller of the service sees it. What this replica has written
 * less than a third of the TTL ago is not written again: at least two thirds of the TTL
 * are left. Safe for use by many threads; nothing in it blocks.
 */
@RequiredArgsConstructor
final class Heartbeats {

	private final RegistrationTable table;

	private final RegistrationWriter writer;

	private final LongSupplier ticker;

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
		Znodes znodes = this.table.znodes();
		Write write = new Write(znodes, null, () -> lookup.ask(znodes), (found, last) -> found.heartbeat(id, caller));
		return find(znodes, id, lookup, expected).thenCompose((found) -> this.writer.write(write, found))
			.thenApply((written) -> kept(id, written));
	}

	private static CompletableFuture<Registration> find(Znodes znodes, String id, RegistrationLookup lookup,
			Predicate<Registration> expected) {
		Registration mirrored = lookup.mirrored();
		if (mirrored.isComplete() && expected.test(mirrored)) {
			return CompletableFuture.completedFuture(mirrored);
		}
		return lookup.ask(znodes).thenApply((asked) -> {
			if (asked.isComplete() && !expected.test(asked)) {
				throw Registration.gone(id);
			}
			return asked;
		});
	}

	private Supplier<Registered> kept(String id, Written written) {
		if (!written.reply().isDone()) {
			throw Registration.gone(id);
		}
		Registration result = written.plan().result();
		Node instance = Objects.requireNonNull(result.instanceNode());
		Duration ttl = Objects.requireNonNull(result.record()).ttl();
		return () -> registered(instance, ttl, written.sent());
	}

	Registered registered(Node node, Duration ttl, long sent) {
		Instance instance = this.table.layout().parse(node);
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
