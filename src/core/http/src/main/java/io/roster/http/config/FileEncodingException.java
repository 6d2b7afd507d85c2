package io.roster.http.config;

/** Thrown when a configuration file cannot be decoded. */
final class FileEncodingException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	FileEncodingException(String file, Throwable cause) {
		super("The configuration file " + file + " is not valid UTF-8.", cause);
	}

}
