package io.roster.command;

/**
 * Ends the command with a message for people.
 */
final class Failure extends RuntimeException {

	/** The command was refused, or has found something wrong. */
	static final int REFUSED = 1;

	/**
	 * The command line is wrong. This number and the next ones are those of sysexits.h.
	 */
	static final int USAGE = 64;

	/** No server answers, or none reaches ZooKeeper. */
	static final int UNAVAILABLE = 69;

	/** Something is in use now. Try again later. */
	static final int LATER = 75;

	private static final long serialVersionUID = 1L;

	private final int exitCode;

	Failure(int exitCode, String message) {
		super(message);
		this.exitCode = exitCode;
	}

	int exitCode() {
		return this.exitCode;
	}

}
