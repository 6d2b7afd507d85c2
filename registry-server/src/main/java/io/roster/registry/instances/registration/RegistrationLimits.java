package io.roster.registry.instances.registration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.roster.coordination.NodeChange;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.Reply;
import io.roster.http.problem.ProblemException;
import io.roster.registry.instances.registration.RegistrationListener.Change;
import io.roster.registry.instances.registration.RegistrationShare.Size;
import io.roster.registry.shared.problem.Problem;
import org.jspecify.annotations.Nullable;

import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Component;
import org.springframework.util.unit.DataSize;

/**
 * Limits how many bytes all registrations over HTTP take in ZooKeeper, so that no client
 * can fill it. An application reads the names of all instances in one answer, which has
 * at most 1 MB ({@code jute.maxbuffer}). The members keep all data in their memory.
 * <p>
 * The copies of reserves have a room of their own, of the same size. Both rooms share the
 * lists of names. As a list grows, first new copies are refused, then copies are
 * withdrawn. Only if that fails are instances at home refused for their sake.
 * <p>
 * Counts what this replica sees, and what it writes at the moment. Several replicas
 * together may exceed a limit by a little. Thread-safe.
 */
@Component
final class RegistrationLimits implements RegistrationListener, AutoCloseable {

	private static final int RETRY_AFTER_SECONDS = 30;

	/** The number of bytes by which an existing registration may always grow. */
	private static final int GROWTH = 1_024;

	/** Copies are withdrawn from a longer list, unless max-names is above it. */
	private static final long CROWDED = 896 * 1_024;

	/** Copies are refused so far below a crowded list, and all others so far above. */
	private static final long MARGIN = 96 * 1_024;

	/**
	 * After this time, the mirrors show what was written, or it has gone meanwhile. With
	 * two processors, the default executor would start a thread for each registration.
	 */
	private static final Executor SHOWN = CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS, Runnable::run);

	private final RegistrationTable table;

	private final RegistrationProperties properties;

	/** The writes that the mirrors do not show yet, by the path of the record. */
	private final Map<String, RegistrationShare> written = new HashMap<>();

	/**
	 * The data of each registration when there was last room for it, or less if it has
	 * shrunk since; by the path of the record.
	 */
	private final Map<String, Long> admitted = new HashMap<>();

	/** The sum of what stands and what is written, by principal. */
	private final Map<String, Size> principals = new HashMap<>();

	private Size home = Size.NONE;

	private Size copies = Size.NONE;

	private final long crowded;

	private final Subscription subscription;

	RegistrationLimits(RegistrationTable table, RegistrationProperties properties) {
		this.table = table;
		this.properties = properties;
		this.crowded = Math.max(CROWDED, properties.maxNames().toBytes());
		this.subscription = table.subscribe(this);
	}

	@Override
	public synchronized void synced(List<Change> changes) {
		// The mirrors miss a registration that began and ended during an outage.
		List.copyOf(this.written.keySet()).forEach(this::release);
		changes.forEach(this::changed);
	}

	@Override
	public synchronized void changed(Change change) {
		String record = change.recordPath();
		RegistrationShare share = change.after().share();
		replace(change.before().share(), share);
		// Each of the two znodes may show first.
		if (change.after().complete() || change.cause() instanceof NodeChange.Deleted) {
			release(record);
		}
		if (share == null || !change.after().complete()) {
			this.admitted.remove(record);
		}
		else if (hasRoom(share.principal(), share.copy())) {
			this.admitted.put(record, share.size().data());
		}
		else {
			this.admitted.merge(record, share.size().data(), Math::min);
		}
	}

	synchronized boolean isCrowded() {
		return longestList() > this.crowded;
	}

	private long longestList() {
		return Math.max(this.table.instanceListBytes(), this.home.names() + this.copies.names());
	}

	private boolean hasRoom(@Nullable String principal, boolean copy) {
		long max = this.properties.maxData().toBytes();
		return (copy ? this.copies : this.home).data() <= max
				&& (principal == null || of(principal).data() <= max * this.properties.maxPercentPerPrincipal() / 100);
	}

	/** Releases the room that was reserved for a write. */
	private void release(String record) {
		replace(this.written.remove(record), null);
	}

	private void replace(@Nullable RegistrationShare before, @Nullable RegistrationShare now) {
		if (before != null) {
			add(before, before.size().times(-1));
		}
		if (now != null) {
			add(now, now.size());
		}
	}

	private void add(RegistrationShare share, Size size) {
		if (share.copy()) {
			this.copies = this.copies.plus(size);
			return;
		}
		this.home = this.home.plus(size);
		if (share.principal() != null) {
			this.principals.merge(share.principal(), size, Size::plus);
			this.principals.remove(share.principal(), Size.NONE);
		}
	}

	private Size of(String principal) {
		return this.principals.getOrDefault(principal, Size.NONE);
	}

	/**
	 * Writes a registration if there is room for it. For a little more data than it had
	 * there is always room, so that a client can register a running instance again, or
	 * say that it is down.
	 * @param principal to whom it belongs, {@code null} for nobody
	 * @param found what stands of it
	 * @param result the registration after the write
	 * @param write writes it
	 * @return the outcome
	 * @throws ProblemException if a limit would be exceeded. Nothing is written then
	 */
	CompletableFuture<Reply> write(@Nullable String principal, Registration found, Registration result,
			Supplier<CompletableFuture<Reply>> write) {
		String record = Objects.requireNonNull(found.recordPath());
		Size more = Size.of(result).growthSince(Size.of(found), free(record, found));
		if (more.equals(Size.NONE)) {
			return write.get();
		}
		RegistrationShare adding = new RegistrationShare(principal, RegistrationShare.isCopy(result), more);
		reserve(record, adding);
		return CompletableFuture.completedFuture(adding)
			.thenCompose((reserved) -> write.get())
			.whenComplete((reply, failure) -> {
				if (failure != null || !reply.isDone()) {
					forget(record, adding);
				}
				else {
					// The mirrors miss a znode that is deleted before they read it.
					SHOWN.execute(() -> forget(record, adding));
				}
			});
	}

	/** Refuses what exceeds a limit, and counts the rest before it is written. */
	private synchronized void reserve(String record, RegistrationShare adding) {
		String principal = adding.principal();
		if (principal != null) {
			require("The registrations of '" + principal + "'", of(principal), adding.size(),
					this.properties.maxPercentPerPrincipal());
		}
		require(adding.copy() ? "The copies of reserves" : "All registrations over HTTP",
				adding.copy() ? this.copies : this.home, adding.size(), 100);
		if (adding.copy() || this.copies.names() > 0) {
			require("All instances and the copies of reserves", "names", longestList(), adding.size().names(),
					DataSize.ofBytes(this.crowded + (adding.copy() ? -MARGIN : MARGIN)), 100);
		}
		replace(this.written.put(record, adding), adding);
	}

	private synchronized void forget(String record, RegistrationShare adding) {
		if (adding.equals(this.written.get(record))) {
			release(record);
		}
	}

	/** So much data a registration may always have. */
	private synchronized long free(String record, Registration found) {
		return found.isComplete() ? this.admitted.getOrDefault(record, Size.of(found).data()) + GROWTH : 0;
	}

	private void require(String whose, Size now, Size more, int percent) {
		require(whose, "names", now.names(), more.names(), this.properties.maxNames(), percent);
		require(whose, "data", now.data(), more.data(), this.properties.maxData(), percent);
	}

	private static void require(String whose, String what, long now, long more, DataSize max, int percent) {
		long limit = max.toBytes() * percent / 100;
		if (more > 0 && now + more > limit) {
			ProblemDetail problem = Problem.TOO_MANY_REGISTRATIONS
				.because("%s have %d bytes of %s. This one needs %d more, and %d are allowed.".formatted(whose, now,
						what, more, limit));
			throw new ProblemException(problem, RETRY_AFTER_SECONDS).with("limit", limit);
		}
	}

	@Override
	public void close() {
		this.subscription.close();
	}

}
