package io.roster.discovery.registration;

import java.util.Arrays;

import io.roster.coordination.Node;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the writes to one znode, and distinguishes the registration's own writes from
 * those of other clients. Only used by the registrar's tasks.
 */
final class WrittenData {

	private static final Logger log = LoggerFactory.getLogger(WrittenData.class);

	private static final int NONE = -1;

	private final InstanceWriter writer;

	private final DesiredData desiredData;

	/**
	 * The last write while its outcome is unknown, and otherwise {@code null}.
	 */
	private @Nullable Written unsure;

	/**
	 * The data version that marks the status as set by an operator, or {@link #NONE}.
	 */
	private int markedVersion = NONE;

	WrittenData(InstanceWriter writer, DesiredData desiredData) {
		this.writer = writer;
		this.desiredData = desiredData;
	}

	/**
	 * Returns whether the znode already contains the desired data. A znode that still
	 * marks the status as set by an operator is outdated if that override has been
	 * cleared through the znode in the other layout.
	 */
	boolean isWritten(OwnNode node) {
		boolean ended = node.version() == this.markedVersion && !this.desiredData.isStatusSet();
		return !ended && this.desiredData.effective().equals(node.data());
	}

	/**
	 * Returns the data to write next, and records it as unconfirmed until the reply
	 * arrives.
	 */
	Written next() {
		Written next = new Written(this.desiredData.effective(), this.desiredData.bytes());
		this.unsure = next;
		return next;
	}

	/**
	 * Clears the unconfirmed write after its reply has arrived.
	 */
	void answered() {
		this.unsure = null;
	}

	/**
	 * Adopts a znode that was created by a request whose reply was lost, and clears the
	 * unconfirmed write.
	 * @param node the znode, including its stat
	 * @return the state of the znode at the time of its creation
	 */
	OwnNode found(Node node) {
		Written mine = this.unsure;
		this.unsure = null;
		InstanceData data = (mine != null) ? mine.data : null;
		return OwnNode.created(node, data);
	}

	/**
	 * Reads the data of the znode if the mirror has a newer version, and merges any
	 * changes by other clients into the desired data.
	 * @param node the last known state of the znode
	 * @param shown the znode in the mirror
	 * @return the current state of the znode
	 */
	OwnNode readForeignWrite(OwnNode node, Node shown) {
		Stat stat = shown.stat();
		if (stat == null || stat.getVersion() <= node.version()) {
			return node;
		}
		OwnNode after = node.at(stat.getVersion(), parseForeignWrite(node, shown.data(), stat.getVersion()));
		this.unsure = null;
		return after;
	}

	/**
	 * Parses a new version of the znode's data. Unless it matches the unconfirmed write,
	 * applies it to the desired data as an operator's override.
	 * @return the parsed data, or {@code null} if it does not belong to this registration
	 * and must be overwritten
	 */
	private @Nullable InstanceData parseForeignWrite(OwnNode node, byte @Nullable [] shown, int version) {
		Written mine = this.unsure;
		if (mine != null && Arrays.equals(mine.bytes, shown)) {
			return mine.data;
		}
		if (shown == null || !this.writer.wrote(shown)) {
			log.warn("{} has no valid instance, because somebody else wrote there: writing the own data again",
					node.path());
			return null;
		}
		InstanceData before = node.data();
		if (mine != null && version > node.version() + 1) {
			// Several new versions: the unconfirmed write succeeded and was then
			// modified.
			before = mine.data;
		}
		if (before == null) {
			before = this.desiredData.effective();
		}
		InstanceData written = InstanceFormat.read(shown);
		boolean statusSet = InstanceFormat.isStatusSet(shown);
		boolean overridesStatus = statusSet && written.status() != InstanceStatus.UP;
		this.markedVersion = overridesStatus ? version : NONE;
		this.desiredData.overridden(node.path(), before, written, statusSet);
		return written;
	}

	/**
	 * Instance data together with its serialized form.
	 */
	@SuppressWarnings("ArrayRecordComponent") // never compared
	record Written(InstanceData data, byte[] bytes) {
	}

}
