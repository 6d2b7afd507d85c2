package io.roster.locks;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The first holder of a lock for which a lease waits. It has only those fields of a
 * {@link Place} that every caller may see.
 *
 * @param lock the name of the lock
 * @param owner the owner, if known
 * @param sinceMs how long the holder has held the lock, as observed by this replica
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Holder(String lock, @Nullable String owner, long sinceMs) {
}
