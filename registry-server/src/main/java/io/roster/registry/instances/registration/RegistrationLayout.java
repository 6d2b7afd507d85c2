package io.roster.registry.instances.registration;

import java.util.Map;

import io.roster.coordination.Node;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceParser;
import io.roster.registry.instances.model.RegistrationKey;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * The paths and the ACLs of the znodes of registrations.
 *
 * @param root the path of the parent znode of all instances
 * @param access the source of the ACLs for new znodes
 */
record RegistrationLayout(String root, ZnodeAccess access) {

	private static final int MIN_RANDOM_NUMBER = 1_000_000_000;

	/**
	 * Returns the parent paths of the instances and of the records, each with the grant
	 * to use when creating it.
	 */
	Map<String, ZnodeGrant> parents() {
		return Map.of(this.root, ZnodeGrant.SHARED, RegistrationRecord.ROOT, ZnodeGrant.PRIVATE);
	}

	/**
	 * Parses an instance znode. Returns {@code null} if it is not a valid instance.
	 */
	@Nullable Instance parse(Node instance) {
		return new InstanceParser(this.root, null).parse(instance).orElse(null);
	}

	/**
	 * Returns the operation that creates a persistent instance znode. The name ends with
	 * a sequence number, or with a random number for an instance of Roster's own API.
	 * <p>
	 * The heartbeats of that API carry only the instance id, and ZooKeeper would assign
	 * the same sequence numbers again after a loss of data. The random number is derived
	 * from the registration id, and is higher than the numbers that ZooKeeper assigns.
	 */
	Op createInstanceOp(String service, String registrationId, byte[] data) {
		String parent = this.root.equals("/") ? "" : this.root;
		String path = parent + "/" + service;
		if (!RegistrationKey.clientOf(registrationId).equals(RegistrationKey.REST)) {
			return Op.create(path, data, this.access.acl(ZnodeGrant.READABLE), CreateMode.PERSISTENT_SEQUENTIAL);
		}
		int number = MIN_RANDOM_NUMBER + Math.floorMod(registrationId.hashCode(), MIN_RANDOM_NUMBER);
		return Op.create(path + number, data, this.access.acl(ZnodeGrant.READABLE), CreateMode.PERSISTENT);
	}

	/**
	 * Returns the operation that creates a persistent record znode with a private ACL.
	 */
	Op createRecordOp(String path, byte[] data) {
		return Op.create(path, data, this.access.acl(ZnodeGrant.PRIVATE), CreateMode.PERSISTENT);
	}

}
