/**
 * The log of the changes that operators make through the API, with their authors and
 * reasons. Begin with {@code ChangeLog}.
 */
@NullMarked
package io.roster.registry.shared.changes;

import org.jspecify.annotations.NullMarked;
