/**
 * What the check of a token needs of Spring's JPA transactions. Not for applications.
 * Begin with {@code JpaTransactions}.
 */
@NullMarked
package io.roster.fencing.spring;

import org.jspecify.annotations.NullMarked;
