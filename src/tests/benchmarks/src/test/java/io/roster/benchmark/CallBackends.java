package io.roster.benchmark;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;

/**
 * The instances of the part "call": an nginx and a gRPC server, each with one port for
 * each instance.
 */
final class CallBackends implements AutoCloseable {

	static final String HOST = "127.0.0.1";

	static final String BODY = "ok";

	static final int NUMBER = 42;

	private static final String CONFIGURATION = """
			daemon off;
			pid nginx.pid;
			error_log stderr warn;
			worker_rlimit_nofile 16384;
			events { worker_connections 16000; }
			http {
			  access_log off;
			  client_body_temp_path temp;
			  proxy_temp_path temp;
			  fastcgi_temp_path temp;
			  uwsgi_temp_path temp;
			  scgi_temp_path temp;
			  keepalive_requests 1000000000;
			  keepalive_timeout 1h;
			  server {
			    %s
			    return 200 %s;
			  }
			}
			""";

	private final List<Integer> httpPorts;

	private final List<Integer> grpcPorts;

	private final int refusingPort = FreePorts.next();

	private final Server grpc;

	private final Process nginx;

	CallBackends(int instances, Path folder) throws IOException {
		this.httpPorts = Stream.generate(FreePorts::next).limit(instances).toList();
		this.grpc = startGrpc(instances);
		this.grpcPorts = this.grpc.getListenSockets()
			.stream()
			.map((socket) -> ((InetSocketAddress) socket).getPort())
			.toList();
		this.nginx = startNginx(this.httpPorts, Files.createDirectories(folder.resolve("nginx")));
	}

	static Path nginxProgram() {
		return Path.of(System.getProperty("benchmark.nginx", "/usr/sbin/nginx"));
	}

	private static Server startGrpc(int instances) throws IOException {
		NettyServerBuilder builder = NettyServerBuilder.forAddress(new InetSocketAddress(HOST, 0));
		for (int i = 1; i < instances; i++) {
			builder.addListenAddress(new InetSocketAddress(HOST, 0));
		}
		return builder.directExecutor().addService(GrpcBenchmark.answering(NUMBER)).build().start();
	}

	private static Process startNginx(List<Integer> ports, Path folder) throws IOException {
		String listen = ports.stream()
			.map((port) -> "listen " + HOST + ":" + port + ";")
			.collect(Collectors.joining("\n"));
		Path file = Files.writeString(folder.resolve("nginx.conf"), CONFIGURATION.formatted(listen, BODY));
		return new ProcessBuilder(nginxProgram().toString(), "-e", "stderr", "-p", folder + "/", "-c", file.toString())
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
	}

	void awaitReady() {
		URI url = URI.create("http://" + HOST + ":" + this.httpPorts.get(0));
		Awaitility.await("nginx on " + url).ignoreExceptions().untilAsserted(() -> new HttpConnection(url).close());
	}

	List<Integer> httpPorts(int instances) {
		return this.httpPorts.subList(0, instances);
	}

	/** Returns the ports of {@link CallCheck#SERVICE}. */
	List<Integer> halfDeadPorts() {
		return List.of(this.httpPorts.get(0), this.refusingPort);
	}

	List<Integer> grpcPorts(int instances) {
		return this.grpcPorts.subList(0, instances);
	}

	@Override
	public void close() {
		this.grpc.shutdownNow();
		this.nginx.destroy();
		this.nginx.onExit().orTimeout(30, TimeUnit.SECONDS).join();
	}

}
