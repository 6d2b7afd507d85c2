package io.roster.coordination.spring;

import io.roster.coordination.handle.ClientJarsException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Analyzes startup failures caused by the versions of ZooKeeper's jars.
 */
final class ClientJarsFailureAnalyzer extends AbstractFailureAnalyzer<ClientJarsException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, ClientJarsException cause) {
		return new FailureAnalysis(cause.problem(), cause.action(), cause);
	}

}
