package io.roster.locks.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;

import io.roster.locks.AcquireRequest;
import io.roster.locks.AcquireResult;
import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockKind;
import io.roster.locks.Mode;
import io.roster.locks.Place;
import io.roster.locks.queue.LeaseData;
import org.jspecify.annotations.Nullable;

/**
 * All queues in memory, and what happens in them. Confined to the {@link SerialExecutor}
 * of their owner.
 */
final class ModelQueues {

	private final LockLimits limits;

	private final LongSupplier ticker;

	private final SerialExecutor executor;

	private final Map<String, ModelQueue> queues = new TreeMap<>();

	private long sequence;

	ModelQueues(LockLimits limits, LongSupplier ticker, SerialExecutor executor) {
		this.limits = limits;
		this.ticker = ticker;
		this.executor = executor;
	}

	Collection<ModelQueue> all() {
		return this.queues.values();
	}

	long sequence() {
		return this.sequence;
	}

	@Nullable ModelQueue find(String lock) {
		return this.queues.get(lock);
	}

	ModelQueue queue(String lock) {
		return this.queues.computeIfAbsent(lock, ModelQueue::new);
	}

	@Nullable ModelPlace find(String lock, UUID lease) {
		ModelQueue queue = find(lock);
		return (queue != null) ? queue.find(lease) : null;
	}

	/** The anchor of a lease. */
	@Nullable ModelPlace find(UUID lease) {
		return all().stream()
			.map((queue) -> queue.find(lease))
			.filter(Objects::nonNull)
			.findFirst()
			.map(ModelPlace::anchor)
			.orElse(null);
	}

	/**
	 * Takes a place, or goes on in one.
	 * @param call the call
	 * @param wanted what it wants, of how many locks
	 */
	void acquire(ModelCall call, LeaseData wanted) {
		AcquireRequest request = call.request();
		List<String> locks = request.locks();
		String first = Collections.min(locks);
		long unknown = locks.stream().filter((lock) -> find(lock) == null).count();
		if (unknown > 0 && this.queues.size() + unknown > this.limits.maxLocks()) {
			call.end(this.executor, new AcquireResult.TooManyLocks(this.limits.maxLocks()));
			return;
		}
		ModelPlace place = find(first, request.lease());
		if (place != null && place.isOther(wanted.locks())) {
			throw new InvalidLockRequestException("lease", "its id is in use in lock " + first);
		}
		AcquireResult refusal = (place != null) ? place.refusal(request) : refusal(locks, request.mode());
		if (refusal != null) {
			call.end(this.executor, refusal);
			locks.forEach((lock) -> forgetIdle(queue(lock)));
			return;
		}
		boolean isNew = place == null;
		if (place == null) {
			place = make(request, wanted, locks);
		}
		write(place, wanted.mergedInto(place.data()));
		settle(place, call, isNew);
	}

	private ModelPlace make(AcquireRequest request, LeaseData wanted, List<String> locks) {
		ModelPlace anchor = new ModelPlace(queue(Collections.min(locks)), request.lease(), wanted, ++this.sequence,
				now());
		locks.stream().filter((lock) -> !lock.equals(anchor.queue().lock())).forEach((lock) -> anchor.in(queue(lock)));
		anchor.together().forEach((place) -> place.queue().places().add(place));
		return anchor;
	}

	private @Nullable AcquireResult refusal(List<String> locks, Mode mode) {
		return locks.stream()
			.map((lock) -> refusal(queue(lock), mode))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	private @Nullable AcquireResult refusal(ModelQueue queue, Mode mode) {
		if (queue.places().size() - queue.holders().size() >= this.limits.maxWaiters()) {
			return new AcquireResult.QueueFull(this.limits.maxWaiters());
		}
		LockKind kind = queue.kindFor(mode);
		return kind.has(mode) ? null : new AcquireResult.WrongKind(kind);
	}

	private void settle(ModelPlace place, ModelCall call, boolean isNew) {
		List<ModelPlace> blocked = place.blocked();
		if (blocked.isEmpty()) {
			held(place, call);
		}
		else if (call.isWaitOver() && !isNew) {
			waitIsOver(place, call);
		}
		else if (call.isWaitOver()) {
			List<Place> holders = blocked.stream()
				.flatMap((waiting) -> waiting.queue().show(true, now()).stream())
				.toList();
			refuse(place, call, new AcquireResult.Refused(
					holders.stream().limit(AcquireResult.Refused.MOST_HOLDERS).toList(), holders.size()));
		}
		else {
			place.calls.add(call);
			call.waitEnd = this.executor.scheduleAt(call.arrival() + call.request().maxWait().toNanos(),
					() -> waitIsOver(place, call));
		}
	}

	/** Nothing is left behind. */
	private void refuse(ModelPlace place, ModelCall call, AcquireResult refusal) {
		call.end(this.executor, refusal);
		remove(place);
	}

	private void held(ModelPlace place, ModelCall call) {
		place.vouch(call.arrival());
		call.end(this.executor, new AcquireResult.Held(place.asLease(call.arrival(), now())));
	}

	/** The place is kept for a TTL from now. */
	private void waitIsOver(ModelPlace place, ModelCall call) {
		place.calls.remove(call);
		write(place, place.data());
		call.end(this.executor, new AcquireResult.Waiting(place.asLease(now(), now())));
	}

	void abandon(ModelCall call) {
		call.end();
		ModelPlace place = find(Collections.min(call.request().locks()), call.request().lease());
		if (place != null && place.calls.remove(call)) {
			write(place, place.data());
		}
	}

	void write(ModelPlace place, LeaseData data) {
		place.write(data, now());
		if (place.expiry != null) {
			place.expiry.cancel();
		}
		place.expiry = this.executor.scheduleAt(place.expiresAt(), () -> expire(place));
	}

	/** While a call waits in it, a place is kept. */
	private void expire(ModelPlace place) {
		if (place.calls.isEmpty()) {
			remove(place);
		}
		else {
			write(place, place.data());
		}
	}

	/** With all that are of the same lease. */
	void remove(ModelPlace place) {
		List<ModelPlace> together = place.together();
		together.forEach((each) -> each.queue().places().remove(each));
		if (place.expiry != null) {
			place.expiry.cancel();
		}
		take(place).forEach((call) -> call.end(this.executor, new AcquireResult.Gone()));
		together.forEach((each) -> grant(each.queue()));
		together.forEach((each) -> forgetIdle(each.queue()));
	}

	/** Whoever holds all it asked for is told. */
	void grant(ModelQueue queue) {
		for (ModelPlace holder : queue.holders()) {
			ModelPlace anchor = holder.anchor();
			List<ModelCall> granted = anchor.holds() ? take(anchor) : List.of();
			if (!granted.isEmpty()) {
				write(anchor, anchor.data());
			}
			granted.forEach((call) -> held(anchor, call));
		}
	}

	/** Those that wait in a place, which do no longer. */
	static List<ModelCall> take(ModelPlace place) {
		List<ModelCall> calls = new ArrayList<>(place.calls);
		place.calls.clear();
		return calls;
	}

	private void forgetIdle(ModelQueue queue) {
		if (queue.isIdle()) {
			this.queues.remove(queue.lock());
		}
	}

	private long now() {
		return this.ticker.getAsLong();
	}

}
