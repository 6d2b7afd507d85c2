/**
 * Runs {@code roster.jar} as on three machines, each with its embedded ZooKeeper member.
 * <p>
 * {@code Machines} starts the processes, and {@code Users} writes values and takes locks
 * at each of them. The tests of upgrades use both. {@code MachineFaultsIT} adds random
 * faults: read it first. {@code Fault} lists the faults, and {@code Round} causes them.
 * {@code PartialFaultsIT} has the faults that leave a machine running.
 */
@NullMarked
package io.roster.acceptance.machines;

import org.jspecify.annotations.NullMarked;
