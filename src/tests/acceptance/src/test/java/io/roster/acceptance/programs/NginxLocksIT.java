package io.roster.acceptance.programs;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.roster.acceptance.Http;
import io.roster.acceptance.RunningApplication;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.LockClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs nginx in front of the lock service, with the manual's line. */
@Tag("programs")
class NginxLocksIT {

	private static final Duration BOUND = Duration.ofMinutes(2);

	/** Keeps all files of nginx in the test's folder. */
	private static final String CONFIGURATION = """
			daemon off;
			master_process off;
			pid nginx.pid;
			events {}
			http {
			  access_log off;
			  client_body_temp_path body;
			  proxy_temp_path proxy;
			  fastcgi_temp_path fastcgi;
			  uwsgi_temp_path uwsgi;
			  scgi_temp_path scgi;
			  server {
			    listen %s;
			    location / { %s }
			  }
			}
			""";

	@Test
	void oneTenAndSixtyOwnersGetALockWithAnEncodedName(@TempDir Path folder) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				RunningApplication locks = RunningApplication.launch("lock-service", FreePorts.next(), folder,
						"spring.cloud.zookeeper.connect-string=" + ensemble.connectString())) {
			Example line = Example.of("how-to/locks.md", "proxy_pass")
				.with("http://lock-service:8770", locks.awaitReady().uri("").toString());
			URI proxy = URI.create("http://127.0.0.1:" + FreePorts.next());
			Files.writeString(folder.resolve("nginx.conf"), CONFIGURATION.formatted(proxy.getAuthority(), line.text()));
			try (Program nginx = Program.start(folder, "nginx", "-p", folder.toString(), "-c", "nginx.conf", "-e",
					"stderr"); LockClient client = LockClient.builder().url(proxy).build()) {
				Awaitility.await()
					.atMost(BOUND)
					.untilAsserted(
							() -> assertThat(Http.get(proxy.resolve("/api/v1/locks")).status()).as("%s", nginx.output())
								.isEqualTo(200));
				for (int owners : List.of(1, 10, 60)) {
					takeTurns(client, owners);
				}
			}
		}
	}

	private static void takeTurns(LockClient client, int owners) {
		List<CompletableFuture<Void>> turns = new ArrayList<>();
		for (int i = 0; i < owners; i++) {
			AcquireOptions options = client.defaults().withOwner("owner-" + i).withMaxWait(BOUND);
			turns.add(client.tryAcquireAsync("orders/[7]", options)
				.thenAcceptAsync((held) -> held.orElseThrow().close()));
		}
		assertThat(turns).allSatisfy((turn) -> assertThat(turn).succeedsWithin(BOUND));
	}

}
