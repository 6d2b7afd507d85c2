/**
 * Keeps stored secrets out of answers. {@code ViewerRule} says what a viewer sees,
 * {@code SecretRule} masks passwords on the screens of those who may read them, and
 * {@code SecretAccess} chooses the rule for a caller. An answer or an event that can
 * contain a stored value is {@code Maskable}, and is masked just before it is written.
 */
@NullMarked
package io.roster.registry.shared.secrets;

import org.jspecify.annotations.NullMarked;
