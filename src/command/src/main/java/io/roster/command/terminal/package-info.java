/**
 * What the command exchanges with its user: values and files of options, output, errors
 * and exit codes. Begin with {@code Terminal}.
 */
@NullMarked
package io.roster.command.terminal;

import org.jspecify.annotations.NullMarked;
