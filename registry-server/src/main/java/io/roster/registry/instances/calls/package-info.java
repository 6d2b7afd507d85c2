/**
 * Who calls whom, and which instances the callers have ejected. {@code Verdicts} decides
 * who is sick. A report is a hint: nothing here changes the routing. Begin with
 * {@code Calls}.
 */
@NullMarked
package io.roster.registry.instances.calls;

import org.jspecify.annotations.NullMarked;
