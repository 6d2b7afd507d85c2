/**
 * The parts of the instances' reports that the starter and registry-server share. Begin
 * with {@code OverridingSource}.
 */
@NullMarked
package io.roster.discovery.report;

import org.jspecify.annotations.NullMarked;
