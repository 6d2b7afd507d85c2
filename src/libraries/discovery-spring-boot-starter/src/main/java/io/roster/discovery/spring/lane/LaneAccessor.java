package io.roster.discovery.spring.lane;

import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ThreadLocalAccessor} that lets Micrometer propagate the lane between threads,
 * as it does for traces. Loaded through {@link java.util.ServiceLoader}.
 */
public final class LaneAccessor implements ThreadLocalAccessor<String> {

	/**
	 * Returns the key of the lane in a context, which is the class name of
	 * {@link CurrentLane}.
	 */
	@Override
	public Object key() {
		return CurrentLane.KEY;
	}

	/**
	 * Returns the lane of the current thread, without falling back to
	 * {@code roster.lane}.
	 */
	@Override
	public @Nullable String getValue() {
		return CurrentLane.getThreadLane();
	}

	/**
	 * Binds the lane to the current thread, and installs Roster's global Reactor hook if
	 * necessary.
	 */
	@Override
	public void setValue(String lane) {
		CurrentLane.enter(lane);
	}

	/**
	 * Clears the lane of the current thread.
	 */
	@Override
	public void setValue() {
		CurrentLane.enter(null);
	}

}
