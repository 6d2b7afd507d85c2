package io.roster.http.access;

import java.util.List;
import java.util.Set;

import io.roster.http.guard.AllowedHosts;
import io.roster.http.guard.PathFirewall;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.mock.web.MockHttpServletRequest;

import static org.assertj.core.api.Assertions.assertThat;

class AccessCheckTests {

	private final AccessRules rules = AccessRules.defaults()
		.require(Role.OPERATOR, HttpMethod.GET, "/backup")
		.require(Role.OPERATOR, HttpMethod.DELETE, "/leases", (request) -> request.getParameter("force") != null)
		.and(AccessRules.defaults().require(Role.CLIENT, HttpMethod.DELETE, "/leases"))
		.permitAll("/health")
		.permitAll(HttpMethod.POST, "/sign-in");

	private final TestKey key = TestKey.make("ada", "client");

	private final AccessCheck open = check(new AccessMode(null));

	private final AccessCheck closed = check(new AccessMode(new BearerAuthenticator(
			new ApiKeys(List.of(new AccessProperties.ApiKey("ada", "client", this.key.hash(), List.of()))), null,
			null)));

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			GET     | /other        | viewer client operator
			HEAD    | /other        | viewer client operator
			OPTIONS | /other        | viewer client operator
			POST    | /other        | operator
			PUT     | /other        | operator
			PATCH   | /other        | operator
			DELETE  | /other        | operator
			GET     | /backup       | operator
			HEAD    | /backup       | operator
			DELETE  | /leases       | client operator
			DELETE  | /leases?force | operator
			PUT     | /leases       | operator
			GET     | /health       | none viewer client operator
			POST    | /health       | operator
			POST    | /sign-in      | none viewer client operator
			HEAD    | /sign-in      | viewer client operator
			""")
	void theFirstMatchingRuleOrTheMethodDecidesWhichRolesMayCall(String method, String target, String roles) {
		MockHttpServletRequest request = request(method, target);
		assertThat(List.of("none", "viewer", "client", "operator"))
			.filteredOn((role) -> this.rules.authorize(callerWith(role), request).isGranted())
			.containsExactly(roles.split(" "));
		assertThat(this.rules.authorize(null, request).isGranted()).isEqualTo(roles.contains("none"));
		request.addHeader(HttpHeaders.AUTHORIZATION, "Bearer " + this.key.value());
		assertThat(this.closed.admit(request) != null).isEqualTo(roles.contains("client"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/other      | nowhere   | none       | false
			/other      | bearer    | none       | true
			/other      | bearer    | cross-site | true
			/other;a    | bearer    | none       | false
			/other      | basic     | none       | true
			/other      | basic     | same-site  | false
			/other      | basic     | cross-site | false
			/other      | parameter | none       | false
			/other      | consul    | none       | false
			/v1/catalog | parameter | none       | true
			/v1/catalog | consul    | none       | true
			/v1/catalog | bearer    | none       | true
			""")
	void onlyAKnownKeyInTheRightPlaceIsAdmitted(String path, String place, String site, boolean admitted) {
		for (TestKey sent : List.of(this.key, TestKey.make("ada", "client"))) {
			MockHttpServletRequest request = request("GET", path);
			request.addHeader("Sec-Fetch-Site", site);
			switch (place) {
				case "bearer" -> request.addHeader(HttpHeaders.AUTHORIZATION, "Bearer " + sent.value());
				case "basic" -> request.addHeader(HttpHeaders.AUTHORIZATION,
						"Basic " + HttpHeaders.encodeBasicAuth("any", sent.value(), null));
				case "parameter" -> request.addParameter("token", sent.value());
				case "consul" -> request.addHeader("X-Consul-Token", sent.value());
				default -> {
				}
			}
			assertThat(this.closed.admit(request) != null).isEqualTo(admitted && sent.equals(this.key));
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			POST | localhost:80 | Accept         | */*                   | true
			GET  | other.test   | Accept         | */*                   | false
			POST | localhost:80 | Sec-Fetch-Site | same-origin           | true
			POST | localhost:80 | Sec-Fetch-Site | same-site             | false
			POST | localhost:80 | Sec-Fetch-Site | cross-site            | false
			GET  | localhost:80 | Sec-Fetch-Site | cross-site            | true
			POST | localhost:80 | Origin         | http://localhost:80   | true
			POST | localhost    | Origin         | https://localhost:443 | true
			POST | localhost:80 | Origin         | http://localhost:81   | false
			POST | localhost:80 | Origin         | http://other.test     | false
			POST | localhost:80 | Origin         | null                  | false
			""")
	void withoutCredentialsForeignHostsAndCrossSiteWritesAreNotAdmitted(String method, String host, String header,
			String value, boolean admitted) {
		MockHttpServletRequest request = request(method, "/other");
		request.addHeader(HttpHeaders.HOST, host);
		request.addHeader(header, value);
		assertThat(this.open.admit(request) != null).isEqualTo(admitted);
	}

	@ParameterizedTest
	@CsvSource({ "LOCALHOST.:90, true", "app.localhost, true", "notlocalhost, false", "localhost.test, false",
			"127.0.0.2:80, true", "127.0.0.1.test, false", "[::1]:80, true", "[2001:db8::1], true",
			"[2001:db8::2], false", "192.0.2.1, false", "roster.test:80, true", "a.roster.test, false", "80, false" })
	void withoutCredentialsOnlyTheNamesOfThisMachineAreAdmitted(String host, boolean admitted) {
		MockHttpServletRequest request = request("GET", "/other");
		request.setLocalAddr("2001:db8:0:0:0:0:0:1");
		request.addHeader(HttpHeaders.HOST, host);
		assertThat(this.open.admit(request) != null).isEqualTo(admitted);
	}

	@ParameterizedTest
	@CsvSource({ "8192, true", "8193, false" })
	void aLargeBodyIsLeftToTheFilters(int bytes, boolean admitted) {
		MockHttpServletRequest request = request("POST", "/other");
		request.setContent(new byte[bytes]);
		assertThat(this.open.admit(request) != null).isEqualTo(admitted);
	}

	private static Caller callerWith(String role) {
		return new Caller("ada", Role.find(role).orElse(null), ApplicationGrant.NONE, null, Caller.TOKEN);
	}

	private static MockHttpServletRequest request(String method, String target) {
		String[] pathAndParameter = target.split("\\?");
		MockHttpServletRequest request = new MockHttpServletRequest(method, pathAndParameter[0]);
		if (pathAndParameter.length > 1) {
			request.addParameter(pathAndParameter[1], "");
		}
		return request;
	}

	private AccessCheck check(AccessMode mode) {
		JsonMapper json = JsonMapper.shared();
		AccessProperties defaults = new Binder(new MapConfigurationPropertySource()).bindOrCreate("roster.access",
				AccessProperties.class);
		return new AccessCheck(new PathFirewall(), new AllowedHosts(Set.of("roster.test")), json, mode, this.rules,
				new BodyLimitFilter(defaults, this.rules, new AccessProblemHandler(json)));
	}

}
