package io.roster.discovery.spring.loadbalancer.redirect;

import java.net.URI;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;

class RedirectTests {

	private static final URI BIKES = URI.create("http://127.0.0.1:8080/bikes");

	@Test
	void aUrlConnectionDoesNotFollowARedirectToAnotherScheme() {
		URI from = URI.create("http://bikes/list");
		assertThat(Redirect.of(HttpMethod.POST, from, 301, "https://bikes/list", RedirectRules.URL_CONNECTION, false))
			.isNull();
		assertThat(Redirect.of(HttpMethod.POST, from, 301, "https://bikes/list", RedirectRules.STANDARD, false))
			.isNotNull();
	}

	@Test
	void aBlankInTheLocationIsEncoded() {
		assertThat(Redirect.of(HttpMethod.GET, BIKES, 302, "/list?name=a b", RedirectRules.STANDARD, false))
			.extracting(Redirect::uri)
			.isEqualTo(URI.create("http://127.0.0.1:8080/list?name=a%20b"));
	}

	@Test
	void aLocationThatIsNoUriIsLeftToTheCaller() {
		assertThat(Redirect.of(HttpMethod.GET, BIKES, 302, "/list?name={a|b}", RedirectRules.STANDARD, false)).isNull();
	}

	@Test
	void aQueryAloneLeadsToTheSamePath() {
		assertThat(Redirect.of(HttpMethod.GET, BIKES, 302, "?page=2", RedirectRules.STANDARD, false))
			.extracting(Redirect::uri)
			.isEqualTo(URI.create("http://127.0.0.1:8080/bikes?page=2"));
	}

	/** A server leaves out the port of its scheme. */
	@ParameterizedTest
	@CsvSource({ "http://bikes:80/list, http://bikes/all, true", "https://bikes:443/list, https://bikes/all, true",
			"http://bikes:80/list, https://bikes/all, false", "http://bikes:8080/list, http://bikes/all, false" })
	void theSameServerKeepsItsCredentials(URI from, String location, boolean same) {
		assertThat(Redirect.of(HttpMethod.GET, from, 302, location, RedirectRules.STANDARD, false))
			.extracting(Redirect::sameServer)
			.isEqualTo(same);
	}

}
