package io.roster.locks.store;

import java.util.function.Consumer;

import io.roster.coordination.znode.Reply;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.jspecify.annotations.Nullable;

/**
 * A single write to the node of a lease, which is sent alone or as part of a shared
 * transaction.
 *
 * @param op the ZooKeeper operation
 * @param dataSize the size of the data in bytes
 * @param isRaced whether the write often fails because other replicas send it
 * concurrently. Such a failure would abort the other writes in the transaction
 * @param callback the callback that receives the reply in the serial executor
 */
record NodeWrite(Op op, int dataSize, boolean isRaced, Consumer<Reply> callback) {

	/**
	 * The estimated size of an operation in bytes, excluding its path and data.
	 */
	private static final int OVERHEAD = 100;

	/**
	 * Returns the approximate number of bytes that this write adds to a request.
	 */
	int estimatedBytes() {
		return OVERHEAD + this.op.getPath().length() + this.dataSize;
	}

	/**
	 * Returns the path of the lock below which this write creates a node, or {@code null}
	 * if the write is not a create.
	 */
	@Nullable String lockPathIfCreate() {
		if (this.op.getType() != OpCode.create) {
			return null;
		}
		String path = this.op.getPath();
		return path.substring(0, path.lastIndexOf('/'));
	}

}
