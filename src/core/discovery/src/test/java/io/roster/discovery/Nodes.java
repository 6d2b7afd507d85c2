package io.roster.discovery;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

import io.roster.coordination.Node;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Makes nodes and instances as an ensemble would show them. */
public final class Nodes {

	static final InstanceParser PARSER = new InstanceParser("/servers", "/services");

	private static final long SESSION = 1;

	private Nodes() {
	}

	public static Node node(String path, long czxid, int version, String data) {
		Stat stat = new Stat(czxid, czxid + version, 1_000, 1_000 + version, version, 0, 0, SESSION, 0, 0, 0);
		return new Node(path, czxid, stat, data.getBytes(StandardCharsets.UTF_8));
	}

	public static InstanceVersion instance(String path, long czxid, int version, String data) {
		return Objects.requireNonNull(PARSER.parseVersion(node(path, czxid, version, data)));
	}

	public static InstanceVersion sequential(String service, int sequence, long czxid, String data) {
		return instance(String.format("/servers/%s%010d", service, sequence), czxid, 0, data);
	}

	/** An instance at a port, of a registration or of nobody in particular. */
	public static InstanceVersion sequential(String service, int sequence, long czxid, int port,
			@Nullable String registration) {
		return sequential(service, sequence, czxid, json(port, registration, InstanceStatus.UP));
	}

	/** One that registry-server keeps for a client of Eureka. */
	public static InstanceVersion ofClient(String service, int sequence, long czxid, int port, int registration) {
		return sequential(service, sequence, czxid, port, "rest-eureka-%040x".formatted(registration));
	}

	public static InstanceVersion curator(String service, String id, long czxid, int port,
			@Nullable String registration) {
		return instance("/services/" + service + "/" + id, czxid, 0, json(port, registration, InstanceStatus.UP));
	}

	public static String json(int port, @Nullable String registration, InstanceStatus status) {
		String id = (registration != null) ? "\"id\":\"" + registration + "\"," : "";
		return "{" + id + "\"address\":\"127.0.0.1\",\"port\":" + port + ",\"payload\":{\"metadata\":"
				+ "{\"instance_status\":\"" + status + "\"}}}";
	}

}
