/**
 * The formats of the reports that the starter writes and registry-server reads. Only this
 * package knows the names of their fields. Begin with {@code InstanceReport}.
 */
@NullMarked
package io.roster.discovery.report;

import org.jspecify.annotations.NullMarked;
