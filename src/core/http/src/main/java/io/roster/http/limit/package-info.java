/**
 * Warns of the limits that fill up and then refuse work. Begin with {@code Limits}.
 */
@NullMarked
package io.roster.http.limit;

import org.jspecify.annotations.NullMarked;
