package io.roster.command.api;

import java.net.ConnectException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/** Reads whose first server is silent. No attempt opens a connection. */
@Tag("slow")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServerFailoverTests {

	private static final URI FIRST = URI.create("http://first.invalid");

	private static final URI SECOND = URI.create("http://second.invalid");

	private final ServerFailover servers = new ServerFailover(List.of(FIRST, SECOND));

	private final CompletableFuture<String> answerOfFirst = new CompletableFuture<>();

	@AfterEach
	void resume() {
		this.answerOfFirst.complete("too late");
	}

	@Test
	void nextServerAnswersWhileTheFirstIsSilent() {
		String answer = this.servers.read((url) -> url.equals(FIRST) ? this.answerOfFirst.join() : "second");
		assertThat(answer).isEqualTo("second");
		assertThat(this.servers.urls()).containsExactly(SECOND, FIRST);
	}

	@Test
	void slowServerStillAnswersIfTheNextFails() {
		String answer = this.servers.read((url) -> {
			if (url.equals(FIRST)) {
				return this.answerOfFirst.join();
			}
			this.answerOfFirst.complete("first");
			throw new ConnectException("refused");
		});
		assertThat(answer).isEqualTo("first");
	}

}
