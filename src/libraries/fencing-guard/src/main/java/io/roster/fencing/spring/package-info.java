/**
 * Integration of the fencing token check with Spring's JPA transactions. This package is
 * not public API. Begin with {@code JpaTransactions}.
 */
@NullMarked
package io.roster.fencing.spring;

import org.jspecify.annotations.NullMarked;
