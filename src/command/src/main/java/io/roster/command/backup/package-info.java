/**
 * The commands that save, inspect and restore a backup, and that raise the fencing tokens
 * after a loss of data. Begin with {@code BackupCommand}.
 */
@NullMarked
package io.roster.command.backup;

import org.jspecify.annotations.NullMarked;
