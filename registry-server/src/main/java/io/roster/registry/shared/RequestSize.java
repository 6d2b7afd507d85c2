package io.roster.registry.shared;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.MultiOperationRecord;
import org.apache.zookeeper.Op;

/**
 * The size of a request to ZooKeeper, which closes the connection if one is too large.
 */
public final class RequestSize {

	/**
	 * ZooKeeper's default for {@code jute.maxbuffer} in bytes, less the overhead of a
	 * request.
	 */
	public static final int MAX_BYTES = 0xfffff - 1024;

	/** The number of bytes that a chroot is assumed to add to each path. */
	private static final int CHROOT_BYTES = 64;

	private RequestSize() {
	}

	/**
	 * Estimates the size of a transaction.
	 * @param operations the operations of the transaction
	 * @return the size in bytes
	 */
	public static int of(List<Op> operations) {
		try (DataOutputStream counter = new DataOutputStream(OutputStream.nullOutputStream())) {
			new MultiOperationRecord(operations).serialize(new BinaryOutputArchive(counter), "request");
			return counter.size() + CHROOT_BYTES * operations.size();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
