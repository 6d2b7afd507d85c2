package io.roster.coordination;

import java.util.List;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.OpResult.ErrorResult;
import org.jspecify.annotations.Nullable;

/**
 * Creates exceptions that identify the failed operation of a transaction. ZooKeeper's own
 * exception does not contain a path.
 */
public final class TransactionFailure {

	private TransactionFailure() {
	}

	/**
	 * Creates the exception for a failed asynchronous transaction.
	 * @param operations the operations that were sent
	 * @param rc the result code of the transaction
	 * @param results the results of the operations, or {@code null} if there was no
	 * response
	 * @return an exception with the path of the failed operation, or without a path if no
	 * single operation failed, for example after a lost connection
	 */
	public static KeeperException of(List<Op> operations, int rc, @Nullable List<OpResult> results) {
		for (int i = 0; results != null && i < results.size(); i++) {
			if (results.get(i) instanceof ErrorResult error && error.getErr() != Code.OK.intValue()) {
				return KeeperException.create(Code.get(error.getErr()), operations.get(i).getPath());
			}
		}
		return KeeperException.create(Code.get(rc));
	}

}
