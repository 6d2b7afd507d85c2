package io.roster.http.access;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

import io.roster.http.problem.ProblemAutoConfiguration;
import io.roster.http.stream.StreamAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.security.oauth2.server.authorization.token.JwtEncodingContext;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenCustomizer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tokens of Spring Authorization Server, whose scopes are the roles.
 */
@Tag("slow")
@Tag("variant")
class AuthorizationServerTests {

	private static final String CLIENT = "spring.security.oauth2.authorizationserver.client.billing.registration.";

	/** The second is the type of RFC 9068. */
	@ParameterizedTest
	@ValueSource(strings = { "JWT", "at+jwt" })
	void accessTokensOfARealAuthorizationServerAreAccepted(String type) throws Exception {
		try (ConfigurableApplicationContext issuer = issuer(type)) {
			String address = "http://127.0.0.1:" + issuer.getEnvironment().getProperty("local.server.port");
			try (TestService service = TestService.start(
					"spring.security.oauth2.resourceserver.jwt.issuer-uri=" + address,
					"spring.security.oauth2.resourceserver.jwt.audiences=billing",
					"roster.access.jwt.roles-claim=scope")) {
				HttpResponse<String> answer = service.get("/who", token(address));
				assertThat(answer.body()).isEqualTo("billing viewer:true client:true operator:false");
			}
		}
	}

	private static ConfigurableApplicationContext issuer(String type) {
		return SpringApplication.run(Issuer.class, "--server.port=0", "--server.address=127.0.0.1",
				"--test.token-type=" + type, "--" + CLIENT + "client-id=billing",
				"--" + CLIENT + "client-secret={noop}secret",
				"--" + CLIENT + "client-authentication-methods=client_secret_basic",
				"--" + CLIENT + "authorization-grant-types=client_credentials", "--" + CLIENT + "scopes=client");
	}

	private static String token(String issuer) throws Exception {
		String credentials = Base64.getEncoder().encodeToString("billing:secret".getBytes(StandardCharsets.UTF_8));
		HttpResponse<String> answer = HttpClient.newHttpClient()
			.send(HttpRequest.newBuilder(URI.create(issuer + "/oauth2/token"))
				.timeout(Duration.ofSeconds(30))
				.header("Authorization", "Basic " + credentials)
				.header("Content-Type", "application/x-www-form-urlencoded")
				.POST(BodyPublishers.ofString("grant_type=client_credentials&scope=client"))
				.build(), BodyHandlers.ofString());
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
		return JsonMapper.shared().readTree(answer.body()).get("access_token").asString();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = { AccessAutoConfiguration.class, ForeignSiteAutoConfiguration.class,
			ProblemAutoConfiguration.class, StreamAutoConfiguration.class })
	static class Issuer {

		@Bean
		OAuth2TokenCustomizer<JwtEncodingContext> tokenType(Environment environment) {
			return (token) -> token.getJwsHeader().type(environment.getRequiredProperty("test.token-type"));
		}

	}

}
