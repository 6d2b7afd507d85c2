package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the client with Spring Cloud. No request is sent. */
class DirectUriClientTests {

	private static final List<String> ORIGINS = List.of("http://bikes", "http://bikes", "http://bikes", "https://bikes",
			"http://bikes:8080", "http://[::1]:80", "HTTP://bikes", "ws://bikes", "lb://bikes", "//bikes",
			"http://a%40b:c@bikes", "http://bike_service", "http:opaque");

	private static final List<String> PATH_PARTS = List.of("/", "/", "a", "B7", ".", "..", "%20", "%2F", "%2f", "%25",
			"%C3%A4", "ä", "a\u0308", "车", ";v=1", ":", "@", "+", "=", "&", "~", "!$'()*,", "-_");

	private static final List<String> ENDINGS = List.of("?", "?a=1", "?a=1&b=2&a=3", "?a=%20=", "?a[]=%26", "?a&&b=",
			"#", "#top", "?a=1#%20");

	private static final List<String> HOSTS = List.of("127.0.0.1", "bikes", "Bikes-1.example", "bikes.example.",
			"[::1]", "::1", "[2001:db8::7]", "2001:db8::7", "[::ffff:127.0.0.1]", "[fe80::1%eth0]", "fe80::1%eth0",
			"[fe80::1%25eth0]", "bike_1", "1.2.3.999", "räder", "a b", "a/b", "a@b", "a:1", "a?b", "");

	private static final List<@Nullable String> SCHEMES = Arrays.asList(null, null, "http", "https", "HTTP", "wss");

	private final DirectUriClient client = new DirectUriClient(
			new LoadBalancerClientFactory(new LoadBalancerClientsProperties()));

	private final Random random = new Random(1);

	@Test
	void theUriOrTheFailureEqualsSpringClouds() {
		for (int i = 0; i < 10_000; i++) {
			URI original = randomUri();
			ServiceInstance instance = randomInstance();
			assertThat(resultOf(() -> this.client.reconstructURI(instance, original)))
				.as("%s at %s with the scheme %s", original, instance, instance.getScheme())
				.isEqualTo(resultOf(() -> LoadBalancerUriTools.reconstructURI(instance, original)));
		}
	}

	private URI randomUri() {
		StringBuilder uri = new StringBuilder(pick(ORIGINS));
		int parts = this.random.nextInt(6);
		for (int i = 0; i < parts; i++) {
			uri.append((i == 0) ? "/" : pick(PATH_PARTS));
		}
		if (this.random.nextInt(4) == 0) {
			uri.append(pick(ENDINGS));
		}
		return URI.create(uri.toString());
	}

	private ServiceInstance randomInstance() {
		String scheme = pick(SCHEMES);
		int port = pick(List.of(-1, 0, 80, 443, 8080, 65535));
		return new DefaultServiceInstance("1", "bikes", pick(HOSTS), port, this.random.nextBoolean()) {

			@Override
			public @Nullable String getScheme() {
				return scheme;
			}

		};
	}

	private <T extends @Nullable Object> T pick(List<T> values) {
		return values.get(this.random.nextInt(values.size()));
	}

	/** Returns text, because {@link URI#equals} ignores the case of hosts and escapes. */
	private static String resultOf(Supplier<URI> reconstruction) {
		try {
			URI uri = reconstruction.get();
			return uri + " on " + uri.getHost();
		}
		catch (RuntimeException ex) {
			return ex.toString();
		}
	}

}
