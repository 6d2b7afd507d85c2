package io.roster.registry;

import java.net.http.HttpResponse;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Requests as axios, curl and web pages send them. */
@Tag("slow")
class RequestStylesTests extends AbstractRegistryTests {

	private static final String FORM = "application/x-www-form-urlencoded";

	private static final String INSTANCES = "/api/v1/services/request-styles/instances";

	private static final String INSTANCE = "{\"address\":\"127.0.0.1\",\"port\":9000}";

	@Test
	void emptyBodyGetsTheSameAnswerWithAndWithoutType() throws Exception {
		HttpResponse<String> response = this.api.send("POST", INSTANCES, "", "Content-Type", FORM);
		Problems.assertProblem(response, 400, "invalid-request");
		assertThat(response.body()).isEqualTo(this.api.send("POST", INSTANCES).body());
	}

	@ParameterizedTest
	@CsvSource({ INSTANCES + ", application/json", "/api/v1/ensemble/restore, application/octet-stream" })
	void bodyLabelledAsFormIsRejectedWithTheHeaderToAdd(String path, String type) throws Exception {
		HttpResponse<String> response = this.api.send("POST", path, INSTANCE, "Content-Type", FORM);
		Problems.assertProblem(response, 415, "refused");
		assertThat(response.body()).contains("Content-Type: " + type);
	}

	@Test
	void fieldOnlyInTheQueryIsRejected() throws Exception {
		HttpResponse<String> response = this.api.send("POST", INSTANCES + "?ttl=10m", INSTANCE);
		Problems.assertProblem(response, 400, "invalid-request");
		assertThat(response.body()).contains("'ttl' belongs in the JSON body");
	}

	@ParameterizedTest
	@CsvSource({ "Origin, https://other.example", "Origin, null", "Sec-Fetch-Site, cross-site" })
	void pageOfAnotherOriginChangesNothing(String header, String value) throws Exception {
		for (String type : new String[] { FORM, "text/plain", "multipart/form-data" }) {
			String[] headers = { "Content-Type", type, header, value };
			Problems.assertProblem(this.api.send("POST", "/api/v1/ensemble/raise-tokens", "", headers), 403,
					"cross-site");
			Problems.assertProblem(this.api.send("POST", "/api/v1/znodes", "{\"path\":\"/from-a-page\"}", headers), 403,
					"cross-site");
		}
		Problems.assertProblem(this.api.get("/api/v1/znodes?path=/from-a-page"), 404, "no-such-znode");
	}

}
