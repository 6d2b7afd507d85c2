package io.roster.coordination;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;

import org.apache.zookeeper.data.Stat;

/**
 * How many paths may travel in one read. An answer larger than the client's
 * {@code jute.maxbuffer} costs the connection, of the whole process, so a mirror
 * estimates the sizes from what it has learned in all its attempts. Guarded by the
 * mirror's lock.
 *
 * @param nodes the reads of nodes
 * @param lists the reads of the names of children
 */
record ReadBatches(OfOneKind nodes, OfOneKind lists) {

	/** Checked with 20,000 nodes: larger batches are not faster. */
	static final int MOST = 500;

	/** The first answers tell how large nodes are here. */
	private static final int FIRST = 64;

	/**
	 * The reply header (16), the length of the data (4) and the stat (68), as
	 * {@code GetDataResponse} is written.
	 */
	private static final int AROUND_DATA = 88;

	/** A guess at a name and its length, where only the number of children is known. */
	private static final int NAME = 64;

	ReadBatches() {
		this(new OfOneKind(), new OfOneKind());
	}

	static int sizeOfNode(Stat stat) {
		return stat.getDataLength() + AROUND_DATA;
	}

	static int sizeOfList(Stat stat) {
		return stat.getNumChildren() * NAME;
	}

	static int sizeOfNames(List<String> names) {
		return names.stream().mapToInt((name) -> name.length() + 4).sum();
	}

	/** Everything has been read: what is large is known by its stat from now on. */
	void succeeded() {
		this.nodes.suspects.clear();
		this.lists.suspects.clear();
		this.lists.tooLong.clear();
	}

	/**
	 * The reads of one kind. The paths of an answer that did cost the connection are
	 * {@link #suspect}, and nobody reads them together again before their sizes are
	 * known.
	 */
	static final class OfOneKind {

		private final Set<String> suspects = new HashSet<>();

		/** By path, how many children were too many. */
		private final Map<String, Integer> tooLong = new HashMap<>();

		private long answers;

		private long bytes;

		/**
		 * Takes the next batch, at least one path, from the head of those waiting. A
		 * suspect is alone in its batch.
		 * @param waiting the paths, not empty
		 * @param known the bytes of a path's answer where they are known, else negative
		 * @param buffer the most bytes that an answer may have
		 */
		List<String> next(Collection<String> waiting, ToIntFunction<String> known, int buffer) {
			List<String> batch = new ArrayList<>();
			int limit = (this.answers < FIRST) ? FIRST : MOST;
			long room = buffer / 2;
			for (String path : waiting) {
				int size = known.applyAsInt(path);
				room -= (size >= 0) ? size : mean();
				boolean full = batch.size() == limit || room < 0 || suspect(path);
				if (batch.isEmpty() || !full) {
					batch.add(path);
				}
				if (full) {
					break;
				}
			}
			return batch;
		}

		void answered(int paths, int bytes) {
			this.answers += paths;
			this.bytes += bytes;
		}

		private long mean() {
			return (this.answers > 0) ? this.bytes / this.answers : 0;
		}

		/** The connection was lost while these were read. */
		void lost(Collection<String> batch) {
			this.suspects.addAll(batch);
		}

		boolean suspect(String path) {
			return this.suspects.contains(path);
		}

		/** The connection was lost while nothing but these children was listed. */
		void tooLong(String path, int children) {
			this.tooLong.put(path, children);
		}

		/** Whether the list is hardly shorter than the one that was too long. */
		boolean isTooLong(String path, int children) {
			Integer known = this.tooLong.get(path);
			return known != null && children > known - known / 10;
		}

		/** The path has been read, or its size is known. */
		void acquit(String path) {
			this.suspects.remove(path);
		}

	}

}
