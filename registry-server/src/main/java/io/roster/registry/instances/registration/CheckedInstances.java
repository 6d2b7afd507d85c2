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
import io.roster.registry.instances.model.RegistrationKey;
import lombok.RequiredArgsConstructor;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * Collects the instances with health checks from a backup, so that they can be restored.
 * These instances send no heartbeats, and therefore do not notice that their registration
 * has been lost.
 */
@RequiredArgsConstructor
public final class CheckedInstances {

	/**
	 * The path of the parent znode of all registration records.
	 */
	public static final String RECORDS = RegistrationRecord.ROOT;

	private final String root;

	/**
	 * Map from record path to the newest instance znode that refers to the record.
	 */
	private final Map<String, Node> instances = new HashMap<>();

	/**
	 * Map from record path to record data, for the records that have health checks.
	 */
	private final Map<String, byte[]> records = new HashMap<>();

	/**
	 * Examines a persistent znode of the backup. Keeps the znode if it is a record with
	 * health checks or an instance that was registered over HTTP, and ignores it
	 * otherwise. Of several instances with the same registration id, only the newest is
	 * kept.
	 * @param path the path of the znode
	 * @param data the data of the znode
	 * @param czxid the id of the transaction that created the znode
	 */
	public void collect(String path, byte[] data, long czxid) {
		if (RegistrationRecord.isPath(path)) {
			RegistrationRecord record = RegistrationRecord.read(data);
			ClientData client = (record != null) ? record.client() : null;
			if (client != null && !client.checks().isEmpty()) {
				this.records.put(path, data);
			}
		}
		else {
			String recordPath = recordOf(this.root, path, data);
			if (recordPath != null) {
				this.instances.merge(recordPath, new Node(path, czxid, null, data), CheckedInstances::newerOf);
			}
		}
	}

	/**
	 * Returns the path of the record of the registration that a znode is part of.
	 * @param root the root of the instances
	 * @param path the path of the znode
	 * @param data the data of the znode
	 * @return the path, or {@code null} if the znode is neither a record nor an instance
	 * that was registered over HTTP
	 */
	public static @Nullable String recordOf(String root, String path, byte @Nullable [] data) {
		if (RegistrationRecord.isPath(path)) {
			return path;
		}
		if (data == null || !path.startsWith(root + "/")) {
			return null;
		}
		return InstanceFormat.registrationId(data)
			.filter(RegistrationKey::isOverHttp)
			.map(RegistrationRecord::path)
			.orElse(null);
	}

	private static Node newerOf(Node first, Node second) {
		return (first.czxid() > second.czxid()) ? first : second;
	}

	/**
	 * Returns the registrations with health checks that have been collected so far.
	 * @return the registrations for which the backup has both the instance and the record
	 */
	public List<SavedRegistration> registrations() {
		InstanceParser parser = new InstanceParser(this.root, null);
		List<SavedRegistration> all = new ArrayList<>();
		this.records.forEach((path, record) -> {
			Node node = this.instances.get(path);
			byte[] data = (node != null) ? node.data() : null;
			if (node != null && data != null) {
				parser.parse(node)
					.ifPresent((instance) -> all.add(new SavedRegistration(instance, data, path, record)));
			}
		});
		return all;
	}

	/**
	 * A registration that is stored in a backup.
	 *
	 * @param instance the parsed instance
	 * @param data the data of the instance znode
	 * @param recordPath the path of the record znode
	 * @param record the data of the record znode
	 */
	@SuppressWarnings("ArrayRecordComponent") // written once
	public record SavedRegistration(Instance instance, byte[] data, String recordPath, byte[] record) {

		/**
		 * Returns the operations that create the instance and its record. The caller must
		 * commit them in one transaction.
		 * @param znodes the session that will write the znodes
		 * @param isNameTaken whether another instance now uses the id, in which case the
		 * restored instance gets a new id
		 * @return the two create operations
		 */
		public List<Op> createOps(Znodes znodes, boolean isNameTaken) {
			String path = this.instance.path();
			CreateMode mode = CreateMode.PERSISTENT;
			if (isNameTaken) {
				path = path.substring(0, path.lastIndexOf('/') + 1) + this.instance.name();
				mode = CreateMode.PERSISTENT_SEQUENTIAL;
			}
			Op createInstance = znodes.createOp(path, this.data, ZnodeGrant.READABLE, mode);
			Op createRecord = znodes.createOp(this.recordPath, this.record, ZnodeGrant.PRIVATE, CreateMode.PERSISTENT);
			return List.of(createInstance, createRecord);
		}

	}

}
