/**
 * An attacker against both services, for as long as the run is asked to last. Other
 * clients work meanwhile as they always do, and the run fails where one of them notices
 * the attacker.
 */
@NullMarked
package io.roster.acceptance.siege;

import org.jspecify.annotations.NullMarked;
