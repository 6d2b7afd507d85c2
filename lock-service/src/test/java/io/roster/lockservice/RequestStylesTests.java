package io.roster.lockservice;

import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.UUID;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Requests as axios, curl and web pages send them. */
@ExtendWith(SharedReplicas.Resolver.class)
@Tag("slow")
class RequestStylesTests {

	private static final String FORM = "application/x-www-form-urlencoded";

	private static final String JSON = "application/json";

	/** A request with a query string bypasses the fast path. */
	private static final String[] QUERIES = { "", "?trace=1" };

	private static Replica replica;

	private final String lock = "/api/v1/locks/" + UUID.randomUUID();

	private final String lease = this.lock + "/leases/" + UUID.randomUUID();

	@BeforeAll
	static void start(SharedReplicas shared) {
		replica = shared.replica();
	}

	@ParameterizedTest
	@CsvSource({ "User-Agent, axios, true", "Sec-Fetch-Site, same-origin, false", "Sec-Fetch-Mode, cors, true",
			"Referer, http://localhost/swagger-ui/index.html, false", "X-Forwarded-Proto, http, true",
			"X-Forwarded-Proto, https, false" })
	void documentHasAnAbsoluteServerUrlExceptForBrowsersAndTlsProxies(String header, String value, boolean absolute) {
		var answer = replica.send(HttpRequest.newBuilder(replica.url().resolve("/v3/api-docs")).header(header, value));
		String url = absolute ? "http://" + replica.url().getAuthority() : "";
		assertThat(answer.text()).contains("\"servers\":[{\"url\":\"" + url + "\"");
	}

	@ParameterizedTest
	@ValueSource(strings = { FORM, "text/plain", "multipart/form-data; boundary=x", "nonsense" })
	void emptyBodyOfAnyTypeAcquiresRenewsAndReleases(String type) {
		for (String query : QUERIES) {
			String path = this.lock + "/leases/" + UUID.randomUUID();
			assertThat(replica.send(request("PUT", path + query, type, "")).status()).isEqualTo(200);
			assertThat(replica.send(request("POST", path + "/renew" + query, type, "")).status()).isEqualTo(200);
			assertThat(replica.send(request("DELETE", path + query, type, "")).status()).isEqualTo(200);
		}
	}

	@ParameterizedTest
	@CsvSource({ "{\"ttl\":\"10m\"}, 415", "{\"owner\":\"100%\"}, 400" })
	void jsonLabelledAsFormIsRejectedWithTheHeaderToAdd(String body, int status) {
		var answer = replica.send(request("POST", this.lock + "/leases", FORM, body));
		assertThat(answer.status()).isEqualTo(status);
		assertThat(answer.text()).contains("Content-Type: application/json");
		assertLockIsFree();
	}

	@ParameterizedTest
	@CsvSource({ "ttl, application/json, {}", "ttl, application/json, ''", "ttl, text/plain, ''",
			"wait, application/json, {\"ttl\":\"1m\"}" })
	void fieldOnlyInTheQueryIsRejected(String field, String type, String body) {
		var answer = replica.send(request("PUT", this.lease + "?" + field + "=2m", type, body));
		assertThat(answer.status()).isEqualTo(400);
		assertThat(answer.text()).contains("'" + field + "' belongs in the JSON body");
		assertLockIsFree();
	}

	@Test
	void fieldInBothQueryAndBodyIsTakenFromTheBody() {
		assertThat(replica.send(request("PUT", this.lease + "?ttl=10m", JSON, "{\"ttl\":\"77s\"}")).text())
			.contains("\"ttl\":\"77s\"");
	}

	@ParameterizedTest
	@CsvSource({ "Origin, https://other.example", "Origin, null", "Sec-Fetch-Site, cross-site",
			"Sec-Fetch-Site, same-site" })
	void pageOfAnotherOriginNeitherAcquiresNorRenews(String header, String value) {
		assertPostsAreForbidden(this.lock + "/leases", header, value);
		assertLockIsFree();
		assertThat(replica.send(request("PUT", this.lease, JSON, "")).status()).isEqualTo(200);
		for (String query : QUERIES) {
			assertPostsAreForbidden(this.lease + "/renew" + query, header, value);
		}
	}

	private static void assertPostsAreForbidden(String path, String header, String value) {
		for (String type : new String[] { FORM, "text/plain", "multipart/form-data" }) {
			assertThat(replica.send(request("POST", path, type, "").header(header, value)).status()).isEqualTo(403);
			assertThat(replica.send(request("POST", path, type, "{}").header(header, value)).status()).isEqualTo(403);
		}
	}

	private void assertLockIsFree() {
		assertThat(replica.get(this.lock).text()).contains("\"holders\":[]");
	}

	private static HttpRequest.Builder request(String method, String path, String type, String body) {
		return replica.request(path).setHeader("Content-Type", type).method(method, BodyPublishers.ofString(body));
	}

}
