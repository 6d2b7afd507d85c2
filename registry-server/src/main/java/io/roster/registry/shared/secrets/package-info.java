/**
 * Keeps stored passwords out of answers. {@code SecretRule} says what is secret, and
 * {@code SecretAccess} says whether a caller gets it. An answer or an event that can
 * contain a stored value is {@code Maskable}, and is masked just before it is written.
 */
@NullMarked
package io.roster.registry.shared.secrets;

import org.jspecify.annotations.NullMarked;
