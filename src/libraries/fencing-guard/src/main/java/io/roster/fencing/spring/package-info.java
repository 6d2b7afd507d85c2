/**
 * What the check of a token needs of Spring's JPA transactions. Not for applications.
 */
@NullMarked
package io.roster.fencing.spring;

import org.jspecify.annotations.NullMarked;
