package io.roster.coordination.znode;

import org.apache.zookeeper.KeeperException.Code;

/** How a request to the ensemble has ended. */
public enum Outcome {

	/** It was done. */
	DONE,

	/** Nobody knows if it was done, because the connection was lost. */
	LOST,

	/** It was not done: a znode is not there. */
	NO_NODE,

	/** It was not done: a znode has another version. */
	BAD_VERSION,

	/** It was not done: a znode is there already. */
	EXISTS,

	/** It was not done: a znode has others below it. */
	NOT_EMPTY,

	/** It was not done, and will not be: an ACL, or something that nobody expects. */
	REFUSED;

	/**
	 * What a result of ZooKeeper means.
	 * @param code the result
	 * @return the outcome
	 */
	public static Outcome of(Code code) {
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
