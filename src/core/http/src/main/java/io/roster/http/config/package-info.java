/**
 * Reads the configuration files of Roster's servers, and reports a file that has the
 * wrong encoding.
 */
@NullMarked
package io.roster.http.config;

import org.jspecify.annotations.NullMarked;
