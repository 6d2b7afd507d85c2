/**
 * Backs up the znodes of an ensemble into a snapshot as ZooKeeper's own, and restores
 * them.
 * <ol>
 * <li>{@code BackupController} receives the file. {@code MemberArchive} makes a snapshot
 * of a member's data.</li>
 * <li>{@code BackupSurvey} reads the whole file, so that a damaged one changes nothing.
 * {@code RestoreScope} then knows what to write.</li>
 * <li>{@code TokenRaise} raises the floor of the fencing tokens.</li>
 * <li>{@code Restore} passes each znode to {@code ZnodeRestore}. Then it continues the
 * counters, and creates the instances with checks.</li>
 * <li>{@code TeamRestore} takes these steps for teams.</li>
 * <li>{@code RestoreWrites} sends all writes, also those of a dry run.</li>
 * </ol>
 * <p>
 * <b>Why not ZooKeeper's AdminServer?</b> It restores one member at a time, with the
 * members stopped for their clients, begins with the transaction numbers of the snapshot,
 * and exists only in ZooKeeper 3.9 and later. A restore by ordinary writes works on one
 * member and on many, of all versions, while instances stay registered and locks held,
 * and transaction numbers only grow.
 */
@NullMarked
package io.roster.registry.ensemble.backup;

import org.jspecify.annotations.NullMarked;
