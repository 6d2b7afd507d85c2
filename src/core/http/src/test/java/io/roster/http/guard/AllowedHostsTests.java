package io.roster.http.guard;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class AllowedHostsTests {

	@Test
	void anIpv4LiteralHasNoNumberAbove255() {
		assertThat(List.of("127.0.0.1", "127.000.000.001", "255.249.199.99", "::1", "[::1]"))
			.allMatch(AllowedHosts::isAddressLiteral);
		assertThat(List.of("999.1.1.1", "127.0.0.256", "1.260.1.1", "[abc]")).noneMatch(AllowedHosts::isAddressLiteral);
	}

}
