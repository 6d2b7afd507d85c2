package io.roster.coordination.read;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

import io.roster.coordination.path.Paths;
import org.apache.zookeeper.data.Stat;

/**
 * Decides how many paths to read in one request. A response larger than the client's
 * {@code jute.maxbuffer} breaks the connection for the whole process, so response sizes
 * are estimated from all earlier attempts of the mirror. Guarded by the mirror's lock.
 *
 * @param nodes the batching state for reading node data
 * @param lists the batching state for listing children
 */
public record ReadBatches(Batcher nodes, Batcher lists) {

	/**
	 * The maximum number of paths per batch. In a test with 20,000 nodes, larger batches
	 * were not faster.
	 */
	public static final int MAX_BATCH_SIZE = 500;

	/**
	 * The batch size until enough responses have arrived to estimate the size of nodes.
	 */
	private static final int INITIAL_BATCH_SIZE = 64;

	/**
	 * The bytes that a {@code GetDataResponse} adds to the data: the reply header (16),
	 * the data length (4) and the stat (68).
	 */
	private static final int RESPONSE_OVERHEAD_BYTES = 88;

	/**
	 * The estimated bytes of a child's name and length prefix, used when only the number
	 * of children is known.
	 */
	private static final int ESTIMATED_NAME_BYTES = 64;

	public ReadBatches() {
		this(new Batcher(), new Batcher());
	}

	/**
	 * Returns the size in bytes of the response to a read of the node's data.
	 */
	public static int sizeOfNode(Stat stat) {
		return stat.getDataLength() + RESPONSE_OVERHEAD_BYTES;
	}

	/**
	 * Estimates the total size in bytes of the names of the node's children, at
	 * {@link #ESTIMATED_NAME_BYTES} each. The overhead of the response is not included.
	 */
	public static int sizeOfList(Stat stat) {
		return stat.getNumChildren() * ESTIMATED_NAME_BYTES;
	}

	/**
	 * Returns the serialized size of the names in bytes, without the overhead of the
	 * response.
	 */
	public static int sizeOfNames(List<String> names) {
		return names.stream().mapToInt((name) -> name.getBytes(StandardCharsets.UTF_8).length + Integer.BYTES).sum();
	}

	/**
	 * Clears the suspects and measured sizes after a complete read. From then on, large
	 * nodes are recognized by their stat.
	 */
	public void clearSuspects() {
		this.nodes.suspects.clear();
		this.nodes.measured.clear();
		this.nodes.overflows = 0;
		this.lists.suspects.clear();
	}

	/**
	 * The batching state for one kind of read. Paths that were being read when the
	 * connection was lost become {@linkplain #isSuspect suspects}, and are not read
	 * together again until their sizes are known.
	 */
	public static final class Batcher {

		private final Set<String> suspects = new HashSet<>();

		/**
		 * The checked response sizes in bytes, by path. They outlast a lost connection,
		 * or two oversized batches would break it in turn, without end.
		 */
		private final Map<String, Integer> measured = new HashMap<>();

		private long pathsRead;

		private long bytes;

		private int overflows;

		/**
		 * Returns the next batch from the start of the waiting paths, without removing
		 * them. A batch always has the first path, and takes further paths while it fills
		 * at most half of the buffer. A path of unknown size counts with the mean size so
		 * far.
		 * <p>
		 * A batch is limited to {@link #INITIAL_BATCH_SIZE} paths until that many have
		 * been read, and to {@link #MAX_BATCH_SIZE} afterwards. A suspect is always alone
		 * in its batch.
		 * @param waiting the paths to read, which must not be empty
		 * @param known a function that returns a path's response size in bytes, or a
		 * negative number if it is unknown
		 * @param buffer the maximum response size in bytes
		 */
		public List<String> nextBatch(Collection<String> waiting, ToIntFunction<String> known, int buffer) {
			List<String> batch = new ArrayList<>();
			int limit = (this.pathsRead < INITIAL_BATCH_SIZE) ? INITIAL_BATCH_SIZE : MAX_BATCH_SIZE;
			long remainingBytes = buffer / 2;
			for (String path : waiting) {
				int size = known.applyAsInt(path);
				remainingBytes -= (size >= 0) ? size : meanBytesPerPath();
				boolean full = batch.size() == limit || remainingBytes < 0 || isSuspect(path);
				if (batch.isEmpty() || !full) {
					batch.add(path);
				}
				if (full) {
					break;
				}
			}
			return batch;
		}

		/**
		 * Adds a response to the statistics from which the mean size per path is
		 * calculated.
		 */
		public void recordResponse(int paths, int bytes) {
			this.pathsRead += paths;
			this.bytes += bytes;
		}

		private long meanBytesPerPath() {
			return (this.pathsRead > 0) ? this.bytes / this.pathsRead : 0;
		}

		/**
		 * Records that a lost response was larger than the buffer.
		 */
		public void recordOverflow() {
			this.overflows++;
		}

		/**
		 * Returns whether the path's size must be checked because the estimates have
		 * failed. One overflow may come from a single large node, and is not worth a
		 * request for every other node. After the second, any batch could overflow.
		 */
		public boolean needsMeasuring(String path) {
			return this.overflows > 1 && !this.measured.containsKey(path);
		}

		/**
		 * Marks the given paths as suspects, because the connection was lost while they
		 * were being read.
		 */
		public void markSuspects(Collection<String> batch) {
			this.suspects.addAll(batch);
		}

		public boolean isSuspect(String path) {
			return this.suspects.contains(path);
		}

		/**
		 * Records the checked response size of a path, which is then no longer a suspect.
		 */
		public void recordSize(String path, int size) {
			this.measured.put(path, size);
			this.suspects.remove(path);
		}

		public int measuredSizeOr(String path, int fallback) {
			return this.measured.getOrDefault(path, fallback);
		}

	}

}
