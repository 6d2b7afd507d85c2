@NullMarked
package io.roster.testing;

import org.jspecify.annotations.NullMarked;
