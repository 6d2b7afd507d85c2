package io.roster.discovery;

import java.util.regex.Pattern;

import io.roster.coordination.Node;
import io.roster.neighbours.OtherProducts;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * An instance together with the revision of its znode.
 *
 * @param instance the instance
 * @param revision a hash that identifies the state of the znode
 */
public record InstanceVersion(Instance instance, long revision) {

	/**
	 * The ids that registry-server gives to the registrations of Eureka's and Consul's
	 * clients.
	 */
	private static final Pattern EUREKA_OR_CONSUL = Pattern.compile("rest-[a-z]+-[0-9a-f]{40}");

	/**
	 * The suffix for keys in Curator's layout. A key with this suffix sorts directly
	 * after the same id without the suffix.
	 */
	private static final char CURATOR_KEY_SUFFIX = '\0';

	/**
	 * An arbitrary value that is mixed into the revision of a suspect.
	 */
	private static final long SUSPECT_SALT = 0x5bd1e995L;

	/**
	 * Computes a hash that identifies the state of a znode from its path, czxid, mzxid
	 * and mtime, without reading its data. The last two count as 0 if the znode has no
	 * stat.
	 * @param node the znode
	 * @return the revision of the znode
	 */
	public static long revision(Node node) {
		Stat stat = node.stat();
		if (stat == null) {
			return Revision.of(node.path(), node.czxid(), 0, 0);
		}
		return Revision.of(node.path(), node.czxid(), stat.getMzxid(), stat.getMtime());
	}

	/**
	 * Returns a copy that is marked as a suspect, that is, as an instance that remains
	 * listed although its znode has disappeared.
	 * @return the suspect, with a different revision
	 */
	public InstanceVersion asSuspect() {
		return new InstanceVersion(this.instance.asSuspect(),
				Revision.of(this.instance.path(), this.instance.czxid(), this.revision, SUSPECT_SALT));
	}

	public String service() {
		return this.instance.name();
	}

	public String path() {
		return this.instance.path();
	}

	public long czxid() {
		return this.instance.czxid();
	}

	public @Nullable String registrationId() {
		return this.instance.registrationId();
	}

	/**
	 * Returns whether registry-server maintains the znode on behalf of a Eureka or Consul
	 * client.
	 * @return {@code true} if the registration id has the form that is used for such
	 * clients
	 */
	public boolean isOfEurekaOrConsul() {
		String id = registrationId();
		return id != null && EUREKA_OR_CONSUL.matcher(id).matches();
	}

	/**
	 * Returns whether Dubbo has registered the instance.
	 * @return {@code true} if the znode has the name and the metadata of a provider
	 */
	public boolean isOfDubbo() {
		return this.instance.metadata().containsKey(OtherProducts.DUBBO_ENDPOINTS)
				&& OtherProducts.mayBeDubboEntry(this.instance.id());
	}

	/**
	 * Returns whether the instance has an address and the status {@code UP}, even if it
	 * is a suspect.
	 */
	public boolean routable() {
		return this.instance.routable();
	}

	/**
	 * Returns the key of the instance in the list of its service.
	 * @return the name of the znode, with a suffix in Curator's layout so that keys from
	 * the two layouts cannot collide
	 */
	public String key() {
		if (this.instance.layout() == Layout.CURATOR) {
			return this.instance.id() + CURATOR_KEY_SUFFIX;
		}
		return this.instance.id();
	}

	/**
	 * Returns the address and port of the instance.
	 * @return the endpoint, or {@code null} if the instance has no address
	 */
	public @Nullable Endpoint endpoint() {
		String address = this.instance.address();
		Integer port = this.instance.port();
		if (address == null || port == null) {
			return null;
		}
		return new Endpoint(address, port);
	}

	/**
	 * Returns whether both versions describe the same znode, regardless of its data.
	 * @param other the version to compare with
	 * @return {@code true} if the path and the czxid are equal
	 */
	public boolean sameNode(InstanceVersion other) {
		return czxid() == other.czxid() && path().equals(other.path());
	}

}
