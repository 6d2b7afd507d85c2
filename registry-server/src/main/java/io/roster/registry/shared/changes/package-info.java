/**
 * What operators change over the API, who does it, and why. Begin with {@code ChangeLog}.
 */
@NullMarked
package io.roster.registry.shared.changes;

import org.jspecify.annotations.NullMarked;
