package io.roster.config.spring;

import java.util.Optional;

import io.roster.config.spring.trial.ConfigState;
import io.roster.config.spring.values.ValueAddress;

/**
 * The view of an application's imported configuration that other modules get as a bean.
 */
public final class ImportedConfig {

	private final ConfigState state;

	ImportedConfig(ConfigState state) {
		this.state = state;
	}

	/**
	 * Returns the reason why a value is refused, as it appears in the log. The text may
	 * contain a password.
	 * @param context the path of the imported znode
	 * @param property the path of the value, relative to the context
	 * @return the reason, or empty if the value is not refused
	 */
	public Optional<String> loggedReason(String context, String property) {
		return Optional.ofNullable(this.state.refusals().get(ValueAddress.of(context, property)))
			.map((refusal) -> refusal.reason().logged());
	}

}
