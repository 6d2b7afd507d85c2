package io.roster.registry.instances.registration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Znodes;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceParser;
import io.roster.registry.instances.registration.RegistrationRecord.ClientData;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;

/**
 * Finds the instances with health checks in a backup. They send no heartbeats, and so do
 * not notice that their registration is lost.
 */
@RequiredArgsConstructor
public final class CheckedInstances {

	/** The parent of the records. */
	public static final String RECORDS = RegistrationRecord.ROOT;

	/** The parent of the instances. */
	private final String root;

	/** By the path of the record. */
	private final Map<String, Node> instances = new HashMap<>();

	private final Map<String, byte[]> records = new HashMap<>();

	/**
	 * Takes any persistent znode of the backup.
	 * @param path its path
	 * @param data its data
	 * @param czxid the transaction that created it
	 */
	public void take(String path, byte[] data, long czxid) {
		if (RegistrationRecord.isPath(path)) {
			RegistrationRecord record = RegistrationRecord.read(data);
			ClientData client = (record != null) ? record.client() : null;
			if (client != null && !client.checks().isEmpty()) {
				this.records.put(path, data);
			}
		}
		else if (path.startsWith(this.root + "/")) {
			InstanceFormat.registrationId(data)
				.filter(RegistrationKey::isOverHttp)
				.ifPresent((id) -> this.instances.merge(RegistrationRecord.path(id), new Node(path, czxid, null, data),
						(one, other) -> (one.czxid() > other.czxid()) ? one : other));
		}
	}

	/**
	 * What was found.
	 * @return the instances whose two znodes are in the backup
	 */
	public List<Saved> all() {
		InstanceParser parser = new InstanceParser(this.root, null);
		List<Saved> all = new ArrayList<>();
		this.records.forEach((path, record) -> {
			Node node = this.instances.get(path);
			byte[] data = (node != null) ? node.data() : null;
			if (node != null && data != null) {
				parser.parse(node).ifPresent((instance) -> all.add(new Saved(instance, data, path, record)));
			}
		});
		return all;
	}

	/**
	 * A registration in a backup.
	 *
	 * @param instance the instance
	 * @param data the data of its znode
	 * @param recordPath the path of its record
	 * @param record the data of its record
	 */
	@SuppressWarnings("ArrayRecordComponent") // written once
	public record Saved(Instance instance, byte[] data, String recordPath, byte[] record) {

		/**
		 * Creates both znodes, which must be one transaction.
		 * @param znodes who writes
		 * @param isNameTaken whether another instance has the id now. Then this one gets
		 * a new id
		 * @return the changes
		 */
		public List<Op> creation(Znodes znodes, boolean isNameTaken) {
			String path = this.instance.path();
			return List.of(
					isNameTaken
							? znodes.creation(path.substring(0, path.lastIndexOf('/') + 1) + this.instance.name(),
									this.data, ZnodeGrant.READABLE, CreateMode.PERSISTENT_SEQUENTIAL)
							: znodes.creation(path, this.data, ZnodeGrant.READABLE, CreateMode.PERSISTENT),
					znodes.creation(this.recordPath, this.record, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT));
		}

	}

}
