package io.roster.demo.consumer;

/** A call to one chosen instance has failed. */
final class InstanceFailedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	InstanceFailedException(String id, Throwable cause) {
		// Without the message of the cause, which may contain the answer of any server.
		super(id + " did not answer the call to /sickness. Check that the instance runs, and try again.", cause);
	}

}
