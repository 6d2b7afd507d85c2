package io.roster.ensemble;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a member cannot start. The message describes the problem and its remedy.
 */
public final class MemberStartException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final Reason reason;

	MemberStartException(Reason reason, String message, @Nullable Throwable cause) {
		super(message, cause);
		this.reason = reason;
	}

	/**
	 * Returns the category of the failure.
	 * @return the reason
	 */
	public Reason reason() {
		return this.reason;
	}

	/**
	 * The reasons why a member can fail to start.
	 */
	public enum Reason {

		/**
		 * Another running member uses the data directory.
		 */
		DATA_DIRECTORY_IN_USE,

		/**
		 * The data directory cannot be created, read or written.
		 */
		DATA_DIRECTORY_NOT_WRITABLE,

		/**
		 * The id in the {@code myid} file differs from the configured id.
		 */
		WRONG_ID,

		/**
		 * One of the member's ports is already in use.
		 */
		PORT_IN_USE,

		/**
		 * The member cannot bind its address, for example because the address is unknown
		 * or belongs to another host.
		 */
		ADDRESS_UNUSABLE,

		/**
		 * ZooKeeper rejected the configuration or the data. See the cause for details.
		 */
		REFUSED,

		/** The data belongs to another ensemble than the configured one. */
		OTHER_ENSEMBLE

	}

}
