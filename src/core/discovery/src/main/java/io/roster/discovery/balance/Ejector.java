package io.roster.discovery.balance;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.roster.discovery.balance.Ejection.Cause;
import io.roster.discovery.balance.InstanceGroups.Entry;

/**
 * Decides which instances of one service are ejected. Guarded by the lock of the
 * {@link LeastRequests} that it belongs to.
 * <p>
 * What strikes many instances often has one cause, and ends for all of them. So failures
 * eject at most half of the instances that accept connections. While most instances
 * refuse connections, their pauses are short, and end when the first of them answers.
 *
 * @param <T> what stands for an instance
 */
final class Ejector<T> {

	/** One request may meet so many broken instances, and must get past each. */
	private static final int ATTEMPTS = 5;

	private final EjectionListener<? super T> listener;

	private final Routes routes;

	private final List<Runnable> news = new ArrayList<>();

	private List<Entry<T>> listed = List.of();

	private int failing;

	private int refusing;

	Ejector(EjectionListener<? super T> listener, Routes routes) {
		this.listener = listener;
		this.routes = routes;
	}

	void listed(List<Entry<T>> entries, long now) {
		this.listed = entries;
		keepMostInService(now);
	}

	void answered(T instance, InstanceLoad load, int route, long now) {
		this.routes.answered(route);
		load.failures().add(false);
		if (load.isEjected()) {
			readmit(instance, load, "it has answered", now);
		}
	}

	void failed(T instance, InstanceLoad load, int route, long now) {
		if (this.routes.failed(route, load) > 0 && !load.refuses()) {
			return;
		}
		load.failures().add(true);
		if (load.refuses()) {
			readmit(instance, load, "it accepts connections", now);
		}
		else if (load.isEjected()) {
			if (load.failures().isStillOutlier()) {
				ejectForFailures(instance, load, now);
			}
			else if (load.failures().hasHadAllProbes()) {
				readmit(instance, load, "the other instances fail requests, too", now);
			}
		}
		else if (!areTooMany(this.failing + 1)) {
			// The route may be to blame, until another instance has tried it.
			if (load.failures().isOutlier() && this.routes.onlyTriedAt(route) != load) {
				ejectForFailures(instance, load, now);
			}
			else {
				load.rest(now);
			}
		}
		else if (load.failures().hasJustBegunToFail()) {
			// An ejected instance may be the better one by now.
			this.listed.forEach((entry) -> entry.load().pause().limit(Cause.FAILURES, now));
		}
	}

	void refused(T instance, InstanceLoad load, int route, Outcome outcome, long begunAt, long now) {
		boolean ofRoute = outcome == Outcome.DROPPED && this.routes.failed(route, load) > ATTEMPTS;
		if (!ofRoute && load.refused(outcome, begunAt, now)) {
			count();
			if (load.pause().pauses() > 1 && isMost(this.refusing)) {
				this.listed.forEach((entry) -> entry.load().pause().limit(Cause.CONNECTION, now + Pause.AFTER_REFUSAL));
			}
			tellEjected(instance, load, now);
			keepMostInService(now);
		}
	}

	private void ejectForFailures(T instance, InstanceLoad load, long now) {
		load.ejectForFailures(now);
		count();
		tellEjected(instance, load, now);
	}

	private void tellEjected(T instance, InstanceLoad load, long now) {
		Ejection ejection = Objects.requireNonNull(load.pause().describe(now));
		this.news.add(() -> this.listener.ejected(instance, ejection));
	}

	private void readmit(T instance, InstanceLoad load, String reason, long now) {
		if (load.refuses() && isMost(this.refusing)) {
			this.listed.forEach((entry) -> entry.load().probeAtOnce(now));
		}
		load.readmit(now);
		count();
		this.news.add(() -> this.listener.readmitted(instance, reason));
	}

	private void keepMostInService(long now) {
		count();
		for (Entry<T> entry : this.listed) {
			if (areTooMany(this.failing) && entry.load().isEjected() && !entry.load().refuses()) {
				readmit(entry.instance(), entry.load(), "too few other instances are left", now);
			}
		}
	}

	private void count() {
		this.failing = 0;
		this.refusing = 0;
		for (Entry<T> entry : this.listed) {
			this.failing += (entry.load().isEjected() && !entry.load().refuses()) ? 1 : 0;
			this.refusing += entry.load().refuses() ? 1 : 0;
		}
	}

	private boolean areTooMany(int ejectedForFailures) {
		return 2 * ejectedForFailures > this.listed.size() - this.refusing;
	}

	private boolean isMost(int instances) {
		return 2 * instances > this.listed.size();
	}

	/** Hands out what the listener is to be told, outside of the lock. */
	List<Runnable> takeNews() {
		if (this.news.isEmpty()) {
			return List.of();
		}
		List<Runnable> taken = List.copyOf(this.news);
		this.news.clear();
		return taken;
	}

}
