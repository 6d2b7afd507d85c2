package io.roster.registry.instances.history;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The API representation of one page of the history.
 *
 * @param events the events, oldest first
 * @param more whether more events follow the last revision of this page
 * @param gap whether events between the requested revision and this page have been
 * discarded, or ZooKeeper has lost its data since that revision
 */
@Schema(name = "Events", description = "A part of the history, oldest first.")
record EventsView(@Schema(description = "What happened") List<HistoryEvent> events,
		@Schema(description = "Whether there are more: ask again after the last revision",
				example = "false") boolean more,
		@Schema(description = "Whether some after the asked revision are no longer kept. If there are no events "
				+ "then, ask again without after", example = "false") boolean gap) {
}
