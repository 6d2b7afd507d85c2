/**
 * Runs the demo on one machine: starts each application and each ensemble member in its
 * own process, prints events, and stops the processes again. The code that runs in those
 * processes is in other modules, except for {@link DemoTether}, which makes them exit
 * with the demo. Begin with {@code Quickstart}.
 */
@NullMarked
package io.roster.quickstart;

import org.jspecify.annotations.NullMarked;
