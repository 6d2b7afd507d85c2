/**
 * Access to the ephemeral znodes in which instances report on their configuration and
 * their calls. This package does not interpret the reports. Begin with
 * {@code ReportNodes}.
 */
@NullMarked
package io.roster.registry.shared.reports;

import org.jspecify.annotations.NullMarked;
