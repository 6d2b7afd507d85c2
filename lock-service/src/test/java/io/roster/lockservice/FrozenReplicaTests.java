package io.roster.lockservice;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.UUID;

import io.roster.locks.client.LockClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/** A lock client whose first URL accepts connections, and never answers. */
@Tag("slow")
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("variant")
class FrozenReplicaTests {

	@Test
	void clientWithTheRoleClientFindsTheReplicaThatWorks(SharedReplicas shared) throws IOException {
		URI working = shared.withCredentials().url();
		try (ServerSocket frozen = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
				LockClient client = LockClient.builder()
					.url(URI.create("http://127.0.0.1:" + frozen.getLocalPort()))
					.url(working)
					.bearerToken(SharedReplicas.BILLING::value)
					.answerTimeout(Duration.ofMinutes(10))
					.patience(Duration.ofMinutes(10))
					.build()) {
			assertThat(client.tryAcquireAsync("frozen-" + UUID.randomUUID(), client.defaults()))
				.succeedsWithin(Duration.ofSeconds(60))
				.satisfies((granted) -> assertThat(granted).isPresent());
		}
	}

}
