package io.roster.http.guard;

import java.io.IOException;
import java.util.concurrent.Semaphore;

import org.junit.jupiter.api.Test;

import org.springframework.http.ProblemDetail;
import org.springframework.mock.web.MockHttpServletRequest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class LimitedBodyTests {

	private static final int LARGE = 60_000;

	private final Semaphore memory = new Semaphore(100_000);

	@Test
	void onlyLargeBodiesAreRejectedWhileTheMemoryBudgetIsExhausted() throws IOException {
		try (LimitedBody first = body(LARGE); LimitedBody second = body(LARGE)) {
			first.getInputStream().readAllBytes();
			assertThatExceptionOfType(IOException.class).isThrownBy(() -> second.getInputStream().readAllBytes());
			assertThat(second.getAttribute(LimitedBody.REFUSED)).isInstanceOfSatisfying(ProblemDetail.class,
					(problem) -> assertThat(problem.getStatus()).isEqualTo(503));
			try (LimitedBody small = body(LimitedBody.UNCOUNTED)) {
				assertThat(small.getInputStream().readAllBytes()).hasSize(LimitedBody.UNCOUNTED);
			}
		}
		try (LimitedBody third = body(LARGE)) {
			assertThat(third.getInputStream().readAllBytes()).hasSize(LARGE);
		}
	}

	private LimitedBody body(int bytes) {
		MockHttpServletRequest request = new MockHttpServletRequest();
		request.setContent(new byte[bytes]);
		return new LimitedBody(request, 2 * LARGE, this.memory);
	}

}
