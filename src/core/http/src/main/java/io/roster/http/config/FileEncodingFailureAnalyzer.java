package io.roster.http.config;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains how to correct a configuration file that cannot be decoded. */
final class FileEncodingFailureAnalyzer extends AbstractFailureAnalyzer<FileEncodingException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, FileEncodingException cause) {
		return new FailureAnalysis(cause.getMessage(),
				"Save the file as UTF-8. Text in an encoding such as Windows-1252 cannot be read, even in a comment.",
				cause);
	}

}
