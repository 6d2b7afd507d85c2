package io.roster.discovery;

import java.util.List;

import org.apache.zookeeper.Op;

/**
 * Tells a normal stop from a loss: whoever deregisters an instance writes to its znode
 * once more, in the transaction that deletes the znode.
 * <p>
 * The write is empty, because nobody can read it. A mirror reports it with the deletion,
 * see {@link io.roster.coordination.NodeChange.Deleted#finalWrite()}. A directory then
 * removes the instance at once, and does not keep it as a suspect. The history shows a
 * normal stop.
 */
public final class DeregistrationMarker {

	private static final byte[] NOTHING = {};

	private DeregistrationMarker() {
	}

	/**
	 * Writes to the znode of an instance and deletes it.
	 * @param path the znode
	 * @param version the version of its data, -1 for any
	 * @return the operations, for one transaction
	 */
	public static List<Op> andDelete(String path, int version) {
		return List.of(Op.setData(path, NOTHING, version), Op.delete(path, (version < 0) ? version : version + 1));
	}

}
