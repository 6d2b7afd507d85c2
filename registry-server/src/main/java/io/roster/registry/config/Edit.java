package io.roster.registry.config;

import io.roster.registry.shared.secrets.SecretRule;
import org.jspecify.annotations.Nullable;

/**
 * A request to write or delete one property.
 *
 * @param key the property
 * @param value the new value, or {@code null} to delete the property
 * @param condition the precondition that the current version must meet
 */
public record Edit(PropertyKey key, @Nullable String value, Precondition condition) {

	/** Returns whether the value has a mask in place of a secret. */
	boolean carriesMask() {
		return this.value != null
				&& SecretRule.carriesMask(this.value, (text) -> SecretRule.mask(this.key.key(), text));
	}

	/**
	 * Returns this edit with the stored value in place of its masked form. Rejects any
	 * other mask.
	 */
	Edit unmasked(@Nullable String stored) {
		if (this.value != null && SecretRule.standsFor(this.key.key(), this.value, stored)) {
			return new Edit(this.key, stored, this.condition);
		}
		if (carriesMask()) {
			throw SecretRule.maskRefused("value", this.key.toString());
		}
		return this;
	}

}
