package io.roster.registry.ensemble.embedded;

import io.roster.ensemble.MemberStartException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * A failure analyzer that explains why the embedded member failed to start and how to fix
 * the problem.
 */
class MemberStartFailureAnalyzer extends AbstractFailureAnalyzer<MemberStartException> {

	private static final String ACTION = "Correct what the description names. The data directory is "
			+ "roster.embedded.data-dir, and the client port is roster.embedded.client-port.";

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, MemberStartException cause) {
		return new FailureAnalysis(String.valueOf(cause.getMessage()), ACTION, cause);
	}

}
