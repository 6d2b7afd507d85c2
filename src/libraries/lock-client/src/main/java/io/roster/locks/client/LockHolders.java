package io.roster.locks.client;

import java.util.List;

import io.roster.locks.Holder;
import org.jspecify.annotations.Nullable;

/**
 * The holders of a busy lock. The refusal of a request without a wait lists them. The end
 * of a wait names only the {@code first}. Intended for internal use by Roster.
 *
 * @param owners the owner of each holder, or an empty text if it is unknown
 * @param application the application whose task is the first holder, if known
 * @param first the first holder, if known
 */
public record LockHolders(List<String> owners, @Nullable String application, @Nullable Holder first) {
}
