package io.roster.benchmark;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * An nginx in front of one service. It keeps its connections to the service, and adds the
 * headers that an ingress adds.
 */
final class ReverseProxy implements AutoCloseable {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final String CONFIGURATION = """
			daemon off;
			pid nginx.pid;
			error_log stderr crit;
			worker_rlimit_nofile 4096;
			events { worker_connections 4000; }
			http {
			  access_log off;
			  client_body_temp_path temp;
			  proxy_temp_path temp;
			  fastcgi_temp_path temp;
			  uwsgi_temp_path temp;
			  scgi_temp_path temp;
			  upstream service { server %s; keepalive 512; }
			  server {
			    listen %s;
			    location / {
			      proxy_pass http://service;
			      proxy_http_version 1.1;
			      proxy_set_header Connection "";
			      proxy_set_header Host $http_host;
			      proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;
			      proxy_set_header X-Forwarded-Proto $scheme;
			    }
			  }
			}
			""";

	private final URI url = URI.create("http://127.0.0.1:" + FreePorts.next());

	private final Process process;

	private ReverseProxy(String program, URI service, Path folder) throws IOException {
		Path file = Files.createDirectories(folder).resolve("nginx.conf");
		Files.writeString(file, CONFIGURATION.formatted(service.getAuthority(), this.url.getAuthority()));
		this.process = new ProcessBuilder(program, "-e", "stderr", "-p", folder + "/", "-c", file.toString())
			.redirectError(ProcessBuilder.Redirect.INHERIT)
			.start();
	}

	/**
	 * Starts the nginx at {@code -Dbenchmark.nginx}, and returns at once.
	 * @param service where the requests go
	 * @param folder for the files of nginx
	 * @param report gets a row if there is no nginx
	 * @return the proxy, {@code null} if there is no nginx
	 */
	static @Nullable ReverseProxy start(URI service, Path folder, Report report) {
		try {
			return new ReverseProxy(System.getProperty("benchmark.nginx", "/usr/sbin/nginx"), service,
					folder.resolve("nginx"));
		}
		catch (IOException ex) {
			report.row("locks behind nginx", "not measured: " + ex.getMessage(), "", "");
			return null;
		}
	}

	void awaitReady() {
		Awaitility.await("nginx on " + this.url)
			.atMost(BOUND)
			.ignoreExceptions()
			.untilAsserted(() -> new HttpConnection(this.url).close());
	}

	URI url() {
		return this.url;
	}

	@Override
	public void close() {
		this.process.destroy();
		this.process.onExit().orTimeout(BOUND.toSeconds(), TimeUnit.SECONDS).join();
	}

}
