/**
 * Reports the security gaps of this installation, who can use them, and how to close
 * them. {@code AccessReview} is the single source for the log, for {@code roster doctor}
 * and for the console. This package never changes a setting or an ACL.
 */
@NullMarked
package io.roster.registry.access.review;

import org.jspecify.annotations.NullMarked;
