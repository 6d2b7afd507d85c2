package io.roster.registry.ensemble.embedded;

import io.roster.ensemble.MemberStartException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Says in one sentence why the embedded member did not start, and what to do.
 */
class MemberStartFailureAnalyzer extends AbstractFailureAnalyzer<MemberStartException> {

	private static final String ACTION = "Correct what the description names. The data directory is "
			+ "roster.embedded.data-dir, and the client port is roster.embedded.client-port.";

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, MemberStartException cause) {
		return new FailureAnalysis(String.valueOf(cause.getMessage()), ACTION, cause);
	}

}
