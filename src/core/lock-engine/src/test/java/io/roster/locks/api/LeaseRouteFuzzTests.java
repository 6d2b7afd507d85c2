package io.roster.locks.api;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A route is exactly the method and the path for which the role was checked. */
class LeaseRouteFuzzTests {

	static Stream<byte[]> seeds() {
		return Stream
			.of("locks/a/leases/1", "locks/a%2Fb/leases/1/renew", "locks/a/leases", "locks/a/leases/renew",
					"locks/a/leases/1/revoke", "locks/a;b/leases/1", "multi-locks", "multi-locks/1",
					"multi-locks/renew", "multi-locks/1/renew", "multi-locks/")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void aRouteIsItsTemplate(byte[] data) {
		String path = "/api/v1/" + new String(data, StandardCharsets.UTF_8);
		for (String method : new String[] { "GET", "PUT", "POST", "DELETE" }) {
			LeaseRoute route = LeaseRoute.parse(method, path);
			if (route != null) {
				assertThat(route.type().method()).isEqualTo(method);
				assertThat(route.type()
					.template()
					.replace("{lock}", "%1$s")
					.replace("{lease}", "%2$s")
					.formatted(route.lock(), route.lease())).isEqualTo(path);
			}
		}
	}

}
