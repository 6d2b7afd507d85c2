/**
 * Backs up the znodes of an ensemble into a snapshot in ZooKeeper's own format, and
 * restores them. A restore takes these steps:
 * <ol>
 * <li>{@code BackupController} receives the file. {@code MemberArchive} converts an
 * archive of a member's data into a snapshot. {@code Backups.restore} runs the remaining
 * steps.</li>
 * <li>{@code BackupSurvey} reads the whole file first, so that a damaged file changes
 * nothing. {@code RestoreScope} then decides which znodes to write. In an ensemble that
 * may be shared, it leaves out the existing trees of other programs, and
 * {@code LostTrees} finds those that seem to have lost data.</li>
 * <li>In a full restore, {@code TokenRaise} raises the floor of the fencing tokens.</li>
 * <li>{@code Restore} passes each znode to {@code ZnodeRestore}, which writes an
 * application's values in an {@code ApplicationTransaction}. It then advances the
 * sequence counters and creates the instances with health checks.</li>
 * <li>After a full restore, {@code TeamRestore} raises the tokens of the teams. If the
 * selected path belongs to a team, it restores that path in a session with the team's
 * credentials.</li>
 * </ol>
 * {@code RestoreWrites} sends the restored znodes to ZooKeeper and records the results,
 * also in a dry run.
 * <p>
 * <b>Why not ZooKeeper's AdminServer?</b> The AdminServer restores one member at a time
 * while the members are unavailable to clients, resets the transaction ids to those of
 * the snapshot, and supports restoring only in ZooKeeper 3.9 and later. A restore that
 * uses ordinary writes works with any number of members and any version. Instances stay
 * registered, locks stay held, and transaction ids only increase.
 */
@NullMarked
package io.roster.registry.ensemble.backup;

import org.jspecify.annotations.NullMarked;
