package io.roster.coordination.znode;

import org.apache.zookeeper.KeeperException.Code;

/**
 * The outcome of a ZooKeeper request.
 */
public enum RequestOutcome {

	/**
	 * The request succeeded.
	 */
	DONE,

	/**
	 * The connection was lost, so it is unknown whether the request was applied.
	 */
	LOST,

	/**
	 * The request failed because a znode does not exist.
	 */
	NO_NODE,

	/**
	 * The request failed because a znode has a different version.
	 */
	BAD_VERSION,

	/**
	 * The request failed because a znode already exists.
	 */
	EXISTS,

	/**
	 * The request failed because a znode has children.
	 */
	NOT_EMPTY,

	/**
	 * The request failed permanently, because of an ACL or an unexpected error.
	 */
	REFUSED;

	/**
	 * Maps a ZooKeeper result code to an outcome. A lost connection, an expired or moved
	 * session and a timeout are {@link #LOST}. Any error without an outcome of its own is
	 * {@link #REFUSED}.
	 * @param code the result code
	 * @return the outcome
	 */
	public static RequestOutcome of(Code code) {
		return switch (code) {
			case OK -> DONE;
			case CONNECTIONLOSS, SESSIONEXPIRED, SESSIONMOVED, OPERATIONTIMEOUT, REQUESTTIMEOUT -> LOST;
			case NONODE -> NO_NODE;
			case BADVERSION -> BAD_VERSION;
			case NODEEXISTS -> EXISTS;
			case NOTEMPTY -> NOT_EMPTY;
			default -> REFUSED;
		};
	}

}
