/**
 * Faults, each a named test: an ensemble, providers and a consumer, each a process of its
 * own, and the consumer's requests counted while something goes wrong. {@code ./mvnw
 * -Dsuite=faults} runs all of them. Continuous integration runs those that are tagged
 * {@code core}.
 */
@NullMarked
package io.roster.acceptance.faults;

import org.jspecify.annotations.NullMarked;
