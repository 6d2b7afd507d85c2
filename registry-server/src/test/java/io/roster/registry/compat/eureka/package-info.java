/**
 * What Eureka's clients are sent, without a server.
 */
@NullMarked
package io.roster.registry.compat.eureka;

import org.jspecify.annotations.NullMarked;
