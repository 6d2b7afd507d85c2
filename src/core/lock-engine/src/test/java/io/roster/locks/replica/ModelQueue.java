package io.roster.locks.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import io.roster.locks.LockKind;
import io.roster.locks.LockSummary;
import io.roster.locks.LockView;
import io.roster.locks.Mode;
import io.roster.locks.Place;
import org.jspecify.annotations.Nullable;

/**
 * The places of one lock in memory, in their order. Confined to the
 * {@link SerialExecutor} of its owner.
 */
final class ModelQueue {

	private final String lock;

	private final List<ModelPlace> places = new ArrayList<>();

	private @Nullable LockKind declared;

	private int permits = 1;

	ModelQueue(String lock) {
		this.lock = lock;
	}

	String lock() {
		return this.lock;
	}

	List<ModelPlace> places() {
		return this.places;
	}

	boolean isIdle() {
		return this.places.isEmpty() && this.declared == null;
	}

	@Nullable ModelPlace find(UUID lease) {
		return this.places.stream().filter((place) -> place.lease().equals(lease)).findFirst().orElse(null);
	}

	int permits() {
		return this.permits;
	}

	/**
	 * Makes it a lock of a kind, if it may become one.
	 * @return whether it is one now
	 */
	boolean declare(LockKind kind, int permits) {
		boolean same = this.declared == kind && permits == this.permits;
		boolean raised = this.declared == LockKind.SEMAPHORE && kind == LockKind.SEMAPHORE && permits > this.permits;
		if (!same && !raised && !this.places.isEmpty()) {
			return false;
		}
		this.declared = kind;
		this.permits = permits;
		return true;
	}

	LockKind kind() {
		if (this.declared != null) {
			return this.declared;
		}
		return this.places.isEmpty() ? LockKind.MUTEX : this.places.get(0).kind();
	}

	LockKind kindFor(Mode mode) {
		return (this.declared == null && this.places.isEmpty()) ? LockKind.of(mode) : kind();
	}

	/**
	 * An exclusive place holds at the head, a shared one with nothing exclusive before,
	 * one of a semaphore with fewer than its permits before.
	 */
	boolean holds(ModelPlace place) {
		int position = position(place);
		return (position >= 0 && position < this.permits)
				|| (kind() != LockKind.SEMAPHORE && place.mode() == Mode.SHARED
						&& this.places.subList(0, position).stream().allMatch((front) -> front.mode() == Mode.SHARED));
	}

	int position(ModelPlace place) {
		return this.places.indexOf(place);
	}

	List<ModelPlace> holders() {
		return this.places.stream().filter(this::holds).toList();
	}

	LockSummary summary() {
		int holders = holders().size();
		return new LockSummary(this.lock, kind(), holders, this.places.size() - holders, null, null, null, null, null,
				null, null);
	}

	LockView view(long revision, long now) {
		return new LockView(this.lock, kind(), this.permits, Long.toString(revision), show(true, now), show(false, now),
				null, null);
	}

	List<Place> show(boolean holding, long now) {
		return this.places.stream()
			.filter((place) -> holds(place) == holding)
			.map((place) -> place.asPlace(now))
			.toList();
	}

}
