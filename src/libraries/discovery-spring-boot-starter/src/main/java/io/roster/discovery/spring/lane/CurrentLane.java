package io.roster.discovery.spring.lane;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * The lane in which the application's calls are: that of the request that it serves, or
 * else {@code roster.lane}. Inject this bean to pass the lane on where Roster does not.
 */
public final class CurrentLane {

	/** In Reactor's context, and for Micrometer's context propagation. */
	static final String KEY = CurrentLane.class.getName();

	private static final ThreadLocal<@Nullable String> OF_THREAD = new ThreadLocal<>();

	private final @Nullable String own;

	CurrentLane(@Nullable String own) {
		this.own = own;
	}

	/**
	 * The lane of this instance.
	 * @return {@code roster.lane}, or {@code null} for none
	 */
	public @Nullable String own() {
		return this.own;
	}

	/**
	 * The lane of this thread.
	 * @return its name, or {@code null} for none
	 */
	public @Nullable String get() {
		String lane = OF_THREAD.get();
		return (lane != null) ? lane : this.own;
	}

	/**
	 * The lane of a reactive chain.
	 * @param context from {@link Mono#deferContextual}
	 * @return its name, or {@code null} for none
	 */
	public @Nullable String get(ContextView context) {
		return context.getOrDefault(KEY, this.own);
	}

	static @Nullable String ofThread() {
		return OF_THREAD.get();
	}

	/**
	 * Puts this thread into a lane.
	 * @return the lane before, with which to call this again at the end
	 */
	static @Nullable String enter(@Nullable String lane) {
		String before = OF_THREAD.get();
		if (lane != null) {
			ChainInLane.follow();
			OF_THREAD.set(lane);
		}
		else if (before != null) {
			OF_THREAD.remove();
		}
		return before;
	}

	/** Does some work on this thread, in a lane or in none. */
	static <T extends @Nullable Object> T in(@Nullable String lane, Supplier<T> work) {
		String before = enter(lane);
		try {
			return work.get();
		}
		finally {
			enter(before);
		}
	}

}
