package io.roster.discovery;

import java.util.regex.Pattern;

import io.roster.coordination.Node;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * An instance with the revision of its znode.
 *
 * @param instance the instance
 * @param revision names the state of its node
 */
public record InstanceVersion(Instance instance, long revision) {

	/**
	 * The ids that registry-server gives to the registrations of Eureka's and Consul's
	 * clients.
	 */
	private static final Pattern EUREKA_OR_CONSUL = Pattern.compile("rest-[a-z]+-[0-9a-f]{40}");

	/** Sorts behind the same id without it and before any other. */
	private static final char CURATOR_MARK = '\0';

	private static final long SUSPECT = 0x5bd1e995L;

	/** Names the state of a node without reading its data. */
	public static long revision(Node node) {
		Stat stat = node.stat();
		return (stat != null) ? Revision.of(node.path(), node.czxid(), stat.getMzxid(), stat.getMtime())
				: Revision.of(node.path(), node.czxid(), 0, 0);
	}

	/** The same instance as a suspect, whose node is gone. */
	public InstanceVersion asSuspect() {
		return new InstanceVersion(this.instance.asSuspect(),
				Revision.of(this.instance.path(), this.instance.czxid(), this.revision, SUSPECT));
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
	 * Whether registry-server keeps the node for a client of Eureka or Consul.
	 */
	public boolean isOfEurekaOrConsul() {
		String id = registrationId();
		return id != null && EUREKA_OR_CONSUL.matcher(id).matches();
	}

	public boolean routable() {
		return this.instance.routable();
	}

	/**
	 * Names the instance in the list of its service: the name of its znode, with a mark
	 * in Curator's layout. Without the mark, the two layouts could have the same name.
	 */
	public String key() {
		return (this.instance.layout() == Layout.CURATOR) ? this.instance.id() + CURATOR_MARK : this.instance.id();
	}

	public @Nullable Endpoint endpoint() {
		String address = this.instance.address();
		Integer port = this.instance.port();
		return (address != null && port != null) ? new Endpoint(address, port) : null;
	}

	public boolean sameNode(InstanceVersion other) {
		return czxid() == other.czxid() && path().equals(other.path());
	}

	public boolean sameEndpoint(InstanceVersion other) {
		Endpoint endpoint = endpoint();
		return endpoint != null && endpoint.equals(other.endpoint());
	}

}
