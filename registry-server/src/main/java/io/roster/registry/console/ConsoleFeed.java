package io.roster.registry.console;

import java.util.function.Consumer;

import io.roster.coordination.Subscription;
import io.roster.http.stream.StreamEvent;
import org.jspecify.annotations.Nullable;

/**
 * A source of events for the console's stream. Each bean of this type contributes its
 * events.
 */
public interface ConsoleFeed {

	/**
	 * Sends the current state to a subscriber, followed by all changes. An event may be a
	 * duplicate. An event may also be older than a previous one, in which case the newer
	 * state follows.
	 * @param authorization the subscriber's {@code Authorization} header, or {@code null}
	 * if no credentials are required
	 * @param events receives events without ids. It is called on any thread and must not
	 * block
	 * @return a subscription that stops the events when closed
	 */
	Subscription subscribe(@Nullable String authorization, Consumer<StreamEvent> events);

}
