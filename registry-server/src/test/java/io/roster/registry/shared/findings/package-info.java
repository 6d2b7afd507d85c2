@NullMarked
package io.roster.registry.shared.findings;

import org.jspecify.annotations.NullMarked;
