@NullMarked
package io.roster.registry.ensemble.members;

import org.jspecify.annotations.NullMarked;
