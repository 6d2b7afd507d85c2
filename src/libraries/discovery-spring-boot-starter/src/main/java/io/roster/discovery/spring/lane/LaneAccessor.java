package io.roster.discovery.spring.lane;

import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ThreadLocalAccessor} that lets Micrometer propagate the lane between threads,
 * as it does for traces. Loaded through {@link java.util.ServiceLoader}.
 */
public final class LaneAccessor implements ThreadLocalAccessor<String> {

	@Override
	public Object key() {
		return CurrentLane.KEY;
	}

	@Override
	public @Nullable String getValue() {
		return CurrentLane.getThreadLane();
	}

	@Override
	public void setValue(String lane) {
		CurrentLane.enter(lane);
	}

	@Override
	public void setValue() {
		CurrentLane.enter(null);
	}

}
