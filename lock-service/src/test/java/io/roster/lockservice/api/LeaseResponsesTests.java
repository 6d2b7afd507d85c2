package io.roster.lockservice.api;

import io.roster.locks.FindResult;
import io.roster.locks.api.LeaseResultMapper;
import org.junit.jupiter.api.Test;

import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;

import static org.assertj.core.api.Assertions.assertThat;

/** What a result looks like over HTTP. */
class LeaseResponsesTests {

	@Test
	void aReplicaThatStopsDoesNotBlameTheEnsemble() {
		ResponseEntity<Object> answer = LeaseResponses.of(LeaseResultMapper.forInterruptedWait(new FindResult.Gone()));
		assertThat(answer.getStatusCode().value()).isEqualTo(503);
		assertThat(answer.getHeaders().getFirst(HttpHeaders.RETRY_AFTER)).isEqualTo("1");
		assertThat(answer.getBody()).isInstanceOfSatisfying(ProblemDetail.class,
				(problem) -> assertThat(problem.getType()).hasToString("urn:roster:problem:replica-stopping"));
	}

}
