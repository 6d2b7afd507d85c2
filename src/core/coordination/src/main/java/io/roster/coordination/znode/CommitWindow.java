package io.roster.coordination.znode;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.apache.zookeeper.Op;

/**
 * Limits the heap that repeated large writes take in ZooKeeper's servers.
 * <p>
 * Each server keeps its last 500 transactions in the heap, whatever their size and age,
 * and {@code zookeeper.commitLogCount} can only raise that number. Only newer
 * transactions release them. If each large write comes with empty transactions in
 * proportion to its size, the window holds about 8 MB of such writes, for any number of
 * znodes and replicas.
 */
public final class CommitWindow {

	private static final int BYTES_PER_TRANSACTION = 16_000;

	private CommitWindow() {
	}

	/**
	 * Sends the empty transactions for one write, and none for a small write. They change
	 * no znode and trigger no watch. The replies do not matter, because a failed check is
	 * a transaction, too.
	 * @param znodes the session of the write
	 * @param path the znode that is written
	 * @param bytes the size of its data
	 */
	public static void makeRoom(Znodes znodes, String path, int bytes) {
		for (int i = 0; i < bytes / BYTES_PER_TRANSACTION; i++) {
			var _ = znodes.commit(List.of(Op.check(path, Znodes.ANY_VERSION)));
		}
	}

}
