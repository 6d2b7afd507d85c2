/**
 * Compares configuration in a file with configuration in Roster. Begin with
 * {@code MovedConfigurationTests}.
 */
@NullMarked
package io.roster.configurationtests;

import org.jspecify.annotations.NullMarked;
