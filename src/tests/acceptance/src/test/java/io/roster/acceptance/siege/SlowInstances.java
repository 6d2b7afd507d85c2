package io.roster.acceptance.siege;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Registers instances that accept connections and answer no check, with as many checks as
 * an instance may have.
 */
final class SlowInstances implements Attack {

	private static final int INSTANCES = 20;

	private static final int CHECKS = 20;

	private static final int BACKLOG = 4_000;

	private final Target registryServer;

	private final ServerSocket silent;

	SlowInstances(Target registryServer) throws IOException {
		this.registryServer = registryServer;
		this.silent = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
	}

	@Override
	public void strike(Random random) throws IOException {
		String checks = IntStream.range(0, CHECKS)
			.mapToObj((i) -> "{\"HTTP\":\"http://127.0.0.1:%d/%d\",\"Interval\":\"1s\",\"Timeout\":\"1m\"}"
				.formatted(this.silent.getLocalPort(), i))
			.collect(Collectors.joining(","));
		call("/v1/agent/service/register", "{\"Name\":\"siege-slow\",\"ID\":\"slow-%d\",\"Port\":9001,\"Checks\":[%s]}"
			.formatted(random.nextInt(INSTANCES), checks));
	}

	private void call(String path, String json) throws IOException {
		RawHttp.send(this.registryServer.port(), RawHttp.request("PUT", path, this.registryServer.key("client"), json));
	}

	@Override
	public void close() throws IOException {
		this.silent.close();
		for (int i = 0; i < INSTANCES; i++) {
			call("/v1/agent/service/deregister/slow-" + i, "");
		}
	}

}
