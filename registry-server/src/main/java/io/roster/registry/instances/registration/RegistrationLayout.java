package io.roster.registry.instances.registration;

import java.util.Map;

import io.roster.coordination.Node;
import io.roster.coordination.ZnodeAccess;
import io.roster.coordination.ZnodeGrant;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceParser;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * The paths and the ACLs of the znodes of registrations.
 *
 * @param root the parent of the instances
 * @param access gives the ACLs of new znodes
 */
record RegistrationLayout(String root, ZnodeAccess access) {

	private static final int FIRST_RANDOM = 1_000_000_000;

	/** Returns the two parents, with the grants to create them with. */
	Map<String, ZnodeGrant> parents() {
		return Map.of(this.root, ZnodeGrant.SHARED, RegistrationRecord.ROOT, ZnodeGrant.PRIVATE);
	}

	@Nullable Instance parse(Node instance) {
		return new InstanceParser(this.root, null).parse(instance).orElse(null);
	}

	/**
	 * The id of an instance of Roster's own API is all that its heartbeats show.
	 * ZooKeeper would give the same ids again after a loss of data. So their numbers are
	 * random, and above those that ZooKeeper gives.
	 */
	Op createInstance(String service, String registrationId, byte[] data) {
		String path = (this.root.equals("/") ? "" : this.root) + "/" + service;
		if (!RegistrationKey.clientOf(registrationId).equals(RegistrationKey.REST)) {
			return Op.create(path, data, this.access.acl(ZnodeGrant.READABLE), CreateMode.PERSISTENT_SEQUENTIAL);
		}
		int number = FIRST_RANDOM + Math.floorMod(registrationId.hashCode(), FIRST_RANDOM);
		return Op.create(path + number, data, this.access.acl(ZnodeGrant.READABLE), CreateMode.PERSISTENT);
	}

	Op createRecord(String path, byte[] data) {
		return Op.create(path, data, this.access.acl(ZnodeGrant.PRIVATE), CreateMode.PERSISTENT);
	}

}
