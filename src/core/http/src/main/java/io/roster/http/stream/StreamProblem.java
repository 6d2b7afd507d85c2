package io.roster.http.stream;

import io.roster.http.problem.ProblemType;

import org.springframework.http.HttpStatus;

/**
 * The reasons for rejecting or ending a stream or a waiting call.
 */
enum StreamProblem implements ProblemType {

	/**
	 * The principal has reached its limit of open streams and waiting calls.
	 */
	TOO_MANY_WAITS(HttpStatus.TOO_MANY_REQUESTS, "Too many of your calls wait",
			"Close some of them, or raise roster.stream.max-open-per-principal."),

	/**
	 * The replica has reached its total limit of open streams and waiting calls.
	 */
	TOO_MANY_WAITS_IN_ALL(HttpStatus.SERVICE_UNAVAILABLE, "Too many calls wait here",
			"Ask again after the time in the header Retry-After, or at another replica; roster.stream.max-open is the "
					+ "limit."),

	/** A stream ends because its reader does not keep up. */
	READER_TOO_SLOW(HttpStatus.SERVICE_UNAVAILABLE, "The reader of this stream is too slow",
			"Connect again: the stream begins with a snapshot.");

	@SuppressWarnings("ImmutableEnumChecker") // A record of an enum and two strings.
	private final Text text;

	StreamProblem(HttpStatus status, String title, String advice) {
		this.text = new Text(status, title, advice);
	}

	@Override
	public Text text() {
		return this.text;
	}

}
