package io.roster.fencing;

/**
 * Thrown if a write has an old fencing token: a later holder of the lock, with a greater
 * token, has written since. So the writer has lost its lock. Roll back the transaction,
 * and do not repeat the write with the same token.
 * <p>
 * If new holders of the lock are rejected too, ZooKeeper has lost data and the tokens
 * have fallen. An operator must then run {@code roster raise-tokens}.
 */
public final class StaleTokenException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String resource;

	private final long token;

	private final long lastToken;

	StaleTokenException(String resource, long token, long lastToken) {
		this(refusedWrite(resource, token, "a holder with token " + lastToken + " has written since"), resource, token,
				lastToken);
	}

	private StaleTokenException(String message, String resource, long token, long lastToken) {
		super(message);
		this.resource = resource;
		this.token = token;
		this.lastToken = lastToken;
	}

	static StaleTokenException writeBelowFloor(String resource, long token, long floor) {
		String message = refusedWrite(resource, token, "removeBelow was called with the greater token " + floor);
		return new StaleTokenException(message, resource, token, floor);
	}

	static StaleTokenException removalBelowFloor(long token, long floor) {
		String message = "removeBelow with token %d was refused: an earlier call had the greater token %d"
			.formatted(token, floor);
		return new StaleTokenException(message, "", token, floor);
	}

	private static String refusedWrite(String resource, long token, String reason) {
		return ("the write to %s with fencing token %d was refused: %s"
				+ " (if new holders are refused too, ZooKeeper has lost data: run 'roster raise-tokens')")
			.formatted(resource, token, reason);
	}

	/**
	 * Returns the resource that rejected the write.
	 * @return the name of the resource; for a {@link FencedRow}, the table and the key
	 */
	public String resource() {
		return this.resource;
	}

	/**
	 * Returns the token of the rejected write.
	 * @return the stale token
	 */
	public long token() {
		return this.token;
	}

	/**
	 * Returns the greatest token that the resource had accepted when it rejected the
	 * write.
	 * @return the greater token
	 */
	public long lastToken() {
		return this.lastToken;
	}

}
