package io.roster.coordination;

import java.util.List;

import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.OpResult.ErrorResult;
import org.jspecify.annotations.Nullable;

/**
 * Says which operation of a transaction has failed. ZooKeeper's own exception has no
 * path.
 */
public final class TransactionFailure {

	private TransactionFailure() {
	}

	/**
	 * The failure of an asynchronous transaction.
	 * @param operations the operations as they were sent
	 * @param rc the result code of the transaction
	 * @param results the results of the operations; {@code null} without an answer
	 * @return an exception with the path of the operation that has failed, and without a
	 * path if none has, for example because the connection was lost
	 */
	public static KeeperException of(List<Op> operations, int rc, @Nullable List<OpResult> results) {
		for (int i = 0; results != null && i < results.size(); i++) {
			if (results.get(i) instanceof ErrorResult error && error.getErr() != Code.OK.intValue()) {
				return KeeperException.create(Code.get(error.getErr()), operations.get(i).getPath());
			}
		}
		return KeeperException.create(Code.get(rc));
	}

	/**
	 * The failure of a synchronous transaction.
	 * @param operations the operations as they were sent
	 * @param failure what ZooKeeper's client has thrown
	 * @return as {@link #of(List, int, List)}
	 */
	public static KeeperException of(List<Op> operations, KeeperException failure) {
		KeeperException named = of(operations, failure.code().intValue(), failure.getResults());
		named.initCause(failure);
		return named;
	}

}
