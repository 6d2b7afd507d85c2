package io.roster.benchmark;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.roster.discovery.ReportNode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.ACL;

/**
 * The znodes of an application in the layout {@code by-service}: its instance, and the
 * reports of its calls and of its configuration.
 */
final class InstanceZnodes {

	private InstanceZnodes() {
	}

	/**
	 * Returns the operations that create the instance's znode, and then its reports.
	 * @param services returns the service of the instance with a given number
	 */
	static List<Op> create(int number, IntFunction<String> services) {
		return create(number, services, Ids.OPEN_ACL_UNSAFE);
	}

	static List<Op> create(int number, IntFunction<String> services, List<ACL> acl) {
		String service = services.apply(number);
		String caller = "{\"application\":\"" + service + "\",\"instance\":\"10.0." + (number >> 8 & 255) + "."
				+ (number & 255) + ":8790\",";
		String calls = IntStream.rangeClosed(1, 3)
			.mapToObj((step) -> "{\"service\":\"" + services.apply(number + step)
					+ "\",\"instances\":5,\"ejected\":[],\"failing\":[]}")
			.collect(Collectors.joining(",", "\"calls\":[", "]}"));
		String values = "\"revision\":\"1\",\"evidence\":true,\"publicReasons\":true,\"contexts\":[\"/config/application\",\"/config/"
				+ service + "\"]}";
		String path = "/services/" + service + "/" + UUID.randomUUID();
		return List.of(Op.create(path, Fixtures.data(service, number, 0), acl, CreateMode.EPHEMERAL),
				report(caller + calls, acl), report(caller + values, acl));
	}

	private static Op report(String json, List<ACL> acl) {
		String name = UUID.randomUUID() + "-1";
		String path = ReportNode.ROOT + "/" + name.charAt(0) + "/" + name;
		return Op.create(path, json.getBytes(StandardCharsets.UTF_8), acl, CreateMode.EPHEMERAL);
	}

}
