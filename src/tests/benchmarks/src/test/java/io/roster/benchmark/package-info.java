/**
 * Benchmarks that anyone can run: each measures Roster and a peer in turn, in the same
 * run, and gives the ratio. Their figures are no tests.
 */
@NullMarked
package io.roster.benchmark;

import org.jspecify.annotations.NullMarked;
