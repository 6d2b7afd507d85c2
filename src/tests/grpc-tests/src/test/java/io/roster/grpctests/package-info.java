/**
 * gRPC by name, with the starters of Spring Boot.
 */
@NullMarked
package io.roster.grpctests;

import org.jspecify.annotations.NullMarked;
