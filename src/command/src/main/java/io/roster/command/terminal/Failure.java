package io.roster.command.terminal;

/**
 * Ends the command with a message for people.
 */
public final class Failure extends RuntimeException {

	/** The command was refused, or has found something wrong. */
	public static final int REFUSED = 1;

	/**
	 * The command line is wrong. This number and the next ones are those of sysexits.h.
	 */
	public static final int USAGE = 64;

	/** No server answers, or none reaches ZooKeeper. */
	public static final int UNAVAILABLE = 69;

	/** The lock was lost. */
	public static final int LOST = 74;

	/** Something is in use now. Try again later. */
	public static final int LATER = 75;

	private static final long serialVersionUID = 1L;

	private final int exitCode;

	public Failure(int exitCode, String message) {
		super(message);
		this.exitCode = exitCode;
	}

	public int exitCode() {
		return this.exitCode;
	}

}
