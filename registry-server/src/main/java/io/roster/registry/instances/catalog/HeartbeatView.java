package io.roster.registry.instances.catalog;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The payload of the heartbeat event that an idle stream sends.
 *
 * @param stale whether the lists may be outdated because ZooKeeper is unreachable
 * @param ageMs the time since the last contact with ZooKeeper, in milliseconds
 * @param complete whether every service has been sent, or {@code null} in the stream of a
 * single service
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record HeartbeatView(boolean stale, long ageMs, @Nullable Boolean complete) {
}
