/**
 * Reports which values this instance uses, and reads the reports of other instances.
 * Begin with {@code UsageReport}. This package is internal.
 */
@NullMarked
package io.roster.config.spring.report;

import org.jspecify.annotations.NullMarked;
