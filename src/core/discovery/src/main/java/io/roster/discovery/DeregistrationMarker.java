package io.roster.discovery;

import java.util.List;

import org.apache.zookeeper.Op;

/**
 * Marker that distinguishes a graceful deregistration from the loss of an instance. The
 * marker is a final write to the instance's znode, in the same transaction that deletes
 * the znode.
 * <p>
 * The written data is empty because it can never be read. A mirror reports the write
 * together with the deletion, see
 * {@link io.roster.coordination.NodeChange.Deleted#finalWrite()}. A directory then
 * removes the instance immediately instead of keeping it as a suspect, and the history
 * records a normal stop.
 */
public final class DeregistrationMarker {

	private static final byte[] EMPTY_DATA = {};

	private DeregistrationMarker() {
	}

	/**
	 * Returns the operations that write the marker to the znode of an instance and then
	 * delete the znode.
	 * @param path the path of the znode
	 * @param version the expected data version, or -1 to match any version
	 * @return the operations, to be committed in a single transaction
	 */
	public static List<Op> andDelete(String path, int version) {
		int versionAfterWrite = (version < 0) ? version : version + 1;
		return List.of(Op.setData(path, EMPTY_DATA, version), Op.delete(path, versionAfterWrite));
	}

}
