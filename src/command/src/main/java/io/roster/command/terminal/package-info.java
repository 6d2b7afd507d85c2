/**
 * The command's input and output: option values, input files, printed results, errors and
 * exit codes. Begin with {@code Terminal}.
 */
@NullMarked
package io.roster.command.terminal;

import org.jspecify.annotations.NullMarked;
