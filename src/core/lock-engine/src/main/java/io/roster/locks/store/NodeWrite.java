package io.roster.locks.store;

import java.util.function.Consumer;

import io.roster.coordination.znode.Reply;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.jspecify.annotations.Nullable;

/**
 * One write to the node of a lease, which is sent alone or as a part of a transaction.
 *
 * @param op the write
 * @param dataSize how many bytes of data it has
 * @param isRaced whether it often fails, because other replicas do the same at the same
 * time, and would take others of its transaction with it
 * @param then takes the reply, inside the serial executor
 */
record NodeWrite(Op op, int dataSize, boolean isRaced, Consumer<Reply> then) {

	/** What a request takes besides its path and data. */
	private static final int OVERHEAD = 100;

	/** About how many bytes of a request it takes. */
	int bytes() {
		return OVERHEAD + this.op.getPath().length() + this.dataSize;
	}

	/** The path of the lock in whose queue it creates a node, if it does. */
	@Nullable String createsIn() {
		String path = this.op.getPath();
		return (this.op.getType() == OpCode.create) ? path.substring(0, path.lastIndexOf('/')) : null;
	}

}
