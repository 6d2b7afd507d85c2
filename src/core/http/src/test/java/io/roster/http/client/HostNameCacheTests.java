package io.roster.http.client;

import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Uses a process of its own, because the JDK reads the limit only once. */
@Tag("slow")
class HostNameCacheTests {

	private static final Duration LESS_THAN_THE_DEFAULT = Duration.ofSeconds(25);

	@Test
	void aNameThatMovesIsResolvedAgain(@TempDir Path folder) throws Exception {
		Path log = folder.resolve("log");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-Djdk.net.hosts.file=" + folder.resolve("hosts"), "-cp", System.getProperty("java.class.path"),
				MovingName.class.getName())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile())
			.start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
			assertThat(process.exitValue()).as(Files.readString(log)).isZero();
		}
		finally {
			process.destroyForcibly();
		}
	}

	static final class MovingName {

		public static void main(String[] args) throws Exception {
			HostNameCache.limit();
			Path hosts = Path.of(System.getProperty("jdk.net.hosts.file"));
			for (String address : new String[] { "127.0.0.2", "127.0.0.3" }) {
				Files.writeString(hosts, address + " node.example");
				await().atMost(LESS_THAN_THE_DEFAULT)
					.until(() -> InetAddress.getByName("node.example").getHostAddress().equals(address));
			}
		}

	}

}
