package io.roster.lockservice;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.roster.http.problem.ProblemException;
import io.roster.http.stream.OpenRequestLimit;
import io.roster.locks.api.LockProblem;
import io.roster.lockservice.problem.LockProblemType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A replica that refuses calls because too many wait says so, once.
 */
@Isolated("reads the log of the whole JVM")
@ExtendWith(OutputCaptureExtension.class)
class WaitLimitTests {

	private static final String REACHED = "4 calls wait here. Further ones are answered 503";

	private static final String LEFT = "Further calls may wait here again";

	private final OpenRequestLimit limit = new OpenRequestLimit(100, 4, "roster.locks.max-waits-per-principal",
			new LockProblemType(LockProblem.TOO_MANY_WAITS), new LockProblemType(LockProblem.TOO_MANY_WAITS_IN_ALL));

	private final List<CompletableFuture<String>> waiting = new ArrayList<>();

	@Test
	void whenTheLimitIsReachedAndLeftItIsLoggedOnce(CapturedOutput output) {
		for (int i = 0; i < 4; i++) {
			begin();
		}
		refused();
		refused();
		assertThat(output).containsOnlyOnce(REACHED).doesNotContain(LEFT);
		this.waiting.remove(0).complete("granted");
		begin();
		refused();
		assertThat(output).containsOnlyOnce(REACHED).doesNotContain(LEFT);
		this.waiting.subList(0, 2).forEach((each) -> each.complete("granted"));
		assertThat(output).containsOnlyOnce(REACHED).containsOnlyOnce(LEFT);
	}

	private void begin() {
		CompletableFuture<String> call = new CompletableFuture<>();
		this.waiting.add(call);
		this.limit.admit("billing", () -> call);
	}

	private void refused() {
		assertThatExceptionOfType(ProblemException.class)
			.isThrownBy(() -> this.limit.admit("billing", CompletableFuture::new));
	}

}
