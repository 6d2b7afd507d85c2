/** Tests {@code @WithLock} beside the entities that a caller has already loaded. */
@NullMarked
package io.roster.entitytests;

import org.jspecify.annotations.NullMarked;
