package io.roster.discovery.spring;

import io.roster.discovery.InstanceTooLargeException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Analyzes startup failures caused by instance data that is too large for a znode.
 */
final class InstanceSizeFailureAnalyzer extends AbstractFailureAnalyzer<InstanceTooLargeException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InstanceTooLargeException cause) {
		return new FailureAnalysis("This application cannot be registered: " + cause.getMessage() + ".",
				"Shorten the metadata below spring.cloud.zookeeper.discovery.metadata. Every caller keeps it in memory "
						+ "for every instance: put what is large elsewhere, and its address here.",
				cause);
	}

}
