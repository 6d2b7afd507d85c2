/**
 * The ephemeral znodes in which instances report on their configuration and their calls.
 * What a report means is not known here. Begin with {@code ReportNodes}.
 */
@NullMarked
package io.roster.registry.shared.reports;

import org.jspecify.annotations.NullMarked;
