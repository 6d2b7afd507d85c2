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
		String service = services.apply(number);
		String caller = "{\"application\":\"" + service + "\",\"instance\":\"10.0." + (number >> 8 & 255) + "."
				+ (number & 255) + ":8790\",";
		String calls = IntStream.rangeClosed(1, 3)
			.mapToObj((step) -> "{\"service\":\"" + services.apply(number + step)
					+ "\",\"instances\":5,\"ejected\":[],\"failing\":[]}")
			.collect(Collectors.joining(",", "\"calls\":[", "]}"));
		String values = "\"revision\":\"1\",\"evidence\":true,\"publicReasons\":true,\"contexts\":[\"/config/application\",\"/config/"
				+ service + "\"]}";
		return List.of(ephemeral("/services/" + service + "/" + UUID.randomUUID(), Fixtures.data(service, number, 0)),
				report(caller + calls), report(caller + values));
	}

	private static Op report(String json) {
		String name = UUID.randomUUID() + "-1";
		return ephemeral(ReportNode.ROOT + "/" + name.charAt(0) + "/" + name, json.getBytes(StandardCharsets.UTF_8));
	}

	private static Op ephemeral(String path, byte[] data) {
		return Op.create(path, data, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
	}

}
