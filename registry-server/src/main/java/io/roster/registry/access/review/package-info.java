/**
 * What is open in this installation, to whom, and what closes it. {@code AccessReview} is
 * the one source for the log, for {@code roster doctor} and for the console. Nothing here
 * changes a setting or an ACL.
 */
@NullMarked
package io.roster.registry.access.review;

import org.jspecify.annotations.NullMarked;
