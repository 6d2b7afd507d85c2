package io.roster.registry.instances.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What a stream says while nothing happens.
 *
 * @param stale whether the lists may be behind, because the ensemble is away
 * @param ageMs how long ago the ensemble was last heard of, in milliseconds
 * @param complete in the stream of all services: whether each service has been sent
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record HeartbeatView(boolean stale, long ageMs, @Nullable Boolean complete) {
}
