package io.roster.demo.consumer;

import io.roster.http.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestClientResponseException;

/**
 * A client that calls bikesvc through the load balancer and counts the results per
 * instance.
 */
@Component
class BikesvcClient {

	static final String SERVICE = "bikesvc";

	private static final String UNKNOWN = "unknown";

	private final RestClient client;

	private final Tally tally;

	BikesvcClient(RestClient.Builder loadBalanced, Tally tally) {
		this.client = loadBalanced.baseUrl("http://" + SERVICE).build();
		this.tally = tally;
	}

	/**
	 * Calls {@code GET /bikes}, and counts a success or failure for the instance that the
	 * response names, or else for {@code "unknown"}. Returns the response body, or a
	 * {@link MissingNode} if there is none.
	 * @param lane the lane of the call, or {@code null} for that of the current request
	 * @throws ProblemException with status 503 if the call fails
	 */
	JsonNode bikes(@Nullable String lane) {
		RestClient.RequestHeadersSpec<?> request = this.client.get().uri("/bikes");
		if (lane != null) {
			request.header("baggage", "lane=" + lane);
		}
		try {
			JsonNode bikes = request.retrieve().body(JsonNode.class);
			JsonNode answer = (bikes != null) ? bikes : MissingNode.getInstance();
			this.tally.recordSuccess(servedBy(answer));
			return answer;
		}
		catch (RestClientResponseException ex) {
			throw recordFailure(servedBy(parseProblem(ex)), ex);
		}
		catch (RestClientException | IllegalStateException ex) {
			throw recordFailure(UNKNOWN, ex);
		}
	}

	private ProblemException recordFailure(String instance, RuntimeException cause) {
		this.tally.recordFailure(instance);
		return new ProblemException(HttpStatus.SERVICE_UNAVAILABLE, "no-ride", "Nobody has a bike for you",
				"No instance of bikesvc has answered: " + cause.getMessage()
						+ ". GET /servers shows the instances that are known; try again.");
	}

	private static String servedBy(JsonNode answer) {
		return answer.path("servedBy").asString(UNKNOWN);
	}

	private static JsonNode parseProblem(RestClientResponseException failure) {
		try {
			return JsonMapper.shared().readTree(failure.getResponseBodyAsByteArray());
		}
		catch (JacksonException _) {
			return MissingNode.getInstance();
		}
	}

}
