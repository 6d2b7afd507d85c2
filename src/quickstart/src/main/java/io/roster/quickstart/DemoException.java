package io.roster.quickstart;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when the demo cannot continue. The message describes the cause and the remedy.
 */
final class DemoException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	DemoException(String message) {
		this(message, null);
	}

	DemoException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
