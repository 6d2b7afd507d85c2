package io.roster.command.terminal;

/**
 * An exception that ends the command with an error message and an exit code.
 */
public final class Failure extends RuntimeException {

	/**
	 * Exit code for a rejected request or a detected problem.
	 */
	public static final int REFUSED = 1;

	/**
	 * Exit code for an invalid command line. This code and the following ones come from
	 * {@code sysexits.h}.
	 */
	public static final int USAGE = 64;

	/**
	 * Exit code indicating that no server responds, or that none can reach ZooKeeper.
	 */
	public static final int UNAVAILABLE = 69;

	/**
	 * Exit code indicating that the lock was lost.
	 */
	public static final int LOST = 74;

	/**
	 * Exit code for a temporary failure, such as a lock that is in use. The command can
	 * be retried later.
	 */
	public static final int LATER = 75;

	private static final long serialVersionUID = 1L;

	private final int exitCode;

	private final int httpStatus;

	public Failure(int exitCode, String message) {
		this(exitCode, message, 0);
	}

	public Failure(int exitCode, String message, int httpStatus) {
		super(message);
		this.exitCode = exitCode;
		this.httpStatus = httpStatus;
	}

	/**
	 * Returns the status with which the server refused the request, or 0 if none is
	 * known.
	 */
	public int httpStatus() {
		return this.httpStatus;
	}

	public int exitCode() {
		return this.exitCode;
	}

}
