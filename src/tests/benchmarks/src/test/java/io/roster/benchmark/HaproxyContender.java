package io.roster.benchmark;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import io.roster.ensemble.FreePorts;

/**
 * HAProxy, which observes the answers and ejects an instance after some failures in a
 * row. A sick instance passes its health checks, so {@code rise} sets the time of the
 * ejection. Each passed check resets the count of failures, so checks are rare.
 */
final class HaproxyContender extends ProxyContender {

	private final int adminPort = FreePorts.next();

	HaproxyContender(boolean repeats, Path folder) {
		super("HAProxy", repeats, folder);
	}

	@Override
	public boolean appliesTo(SickRow row) {
		return row != SickRow.DEAD_PREFERRED;
	}

	@Override
	List<String> command(Path configuration) {
		return List.of(this.program, "-db", "-q", "-f", configuration.toString());
	}

	@Override
	String configuration(List<SickService> services) {
		StringBuilder text = new StringBuilder("""
				global
				  maxconn 1000
				  stats socket ipv4@127.0.0.1:%s level admin
				defaults
				  mode http
				  timeout connect %sms
				  timeout client 5m
				  timeout server 5m
				  retries 3
				  option redispatch 1
				  retry-on %s
				  option httpchk GET %s
				  default-server check inter 10s fastinter 1s downinter 1s rise %s
				  default-server observe layer7 error-limit %s on-error mark-down
				frontend all
				  bind 127.0.0.1:%s
				  use_backend %%[path,field(2,/)]
				""".formatted(this.adminPort, CONNECT_TIMEOUT.toMillis(),
				this.repeats ? "all-retryable-errors" : "conn-failure empty-response", SickInstance.HEALTH,
				EJECTION.toSeconds(), FAILURES, this.port));
		services.forEach((service) -> text.append(backend(service)));
		return text.toString();
	}

	private static String backend(SickService service) {
		// With leastconn, an idle instance gets the next request, whatever its weight is.
		boolean byWeight = service.row().weighted() || service.row() == SickRow.STARTING;
		StringBuilder text = new StringBuilder("""
				backend %s
				  balance %s
				  cookie %s
				  http-request disable-l7-retry if METH_POST
				""".formatted(service.name(), byWeight ? "roundrobin" : "leastconn", SickCalls.COOKIE));
		for (int i = 0; i < SickService.INSTANCES; i++) {
			String start = service.starts(i) ? " disabled slowstart " + service.warmUp().toMillis() : "";
			text.append("  server %1$s 127.0.0.1:%2$s cookie %1$s weight %3$s%4$s\n".formatted(SickService.id(i),
					service.port(i), service.weight(i), start));
		}
		return text.toString();
	}

	@Override
	public void addStartingInstance(SickService service) throws IOException {
		try (Socket admin = new Socket("127.0.0.1", this.adminPort)) {
			admin.setSoTimeout(10_000);
			String command = "enable server " + service.name() + "/" + SickService.id(SickService.SPECIAL) + "\n";
			admin.getOutputStream().write(command.getBytes(StandardCharsets.UTF_8));
			String answer = new String(admin.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			if (!answer.isBlank()) {
				throw new IllegalStateException("HAProxy rejects " + command + answer);
			}
		}
	}

}
