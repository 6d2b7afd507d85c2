/**
 * The one list of findings, which the command prints and the console translates. The
 * rules belong to the features, each in a
 * {@link io.roster.registry.shared.findings.FindingSource}.
 */
@NullMarked
package io.roster.registry.shared.findings;

import org.jspecify.annotations.NullMarked;
