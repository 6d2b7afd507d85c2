package io.roster.registry.compat.consul;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.registry.compat.consul.ConsulAnswers.Query;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.core.io.Resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class ConsulAnswersTests {

	private final ConsulAnswers answers = new ConsulAnswers(JsonMapper.builder().build());

	private final AtomicInteger made = new AtomicInteger();

	@Test
	void concurrentQueriesShareOneCachedResult() {
		ExecutorService clients = Executors.newFixedThreadPool(50);
		try {
			List<CompletableFuture<String>> asked = Stream
				.generate(() -> CompletableFuture.supplyAsync(() -> ask("bikes", 7), clients))
				.limit(50)
				.toList();
			assertThat(asked.stream().map(CompletableFuture::join).distinct()).containsExactly("[1]");
			assertThat(this.made).hasValue(1);
		}
		finally {
			clients.shutdownNow();
		}
	}

	@Test
	void filteredQueriesShareTheCachedResult() {
		assertThat(ask("bikes", 7)).isEqualTo("[1]");
		assertThat(ask("bikes", 7, (number) -> number > 1)).isEqualTo("[]");
		assertThat(ask("bikes", 7, (number) -> number == 1)).isEqualTo("[1]");
		assertThat(this.made).hasValue(1);
	}

	@Test
	void aListHasCommasAndAnObjectHasNoBrackets() {
		assertThat(text(new Query<>("list", true, () -> List.of(1, 2, 3), JsonNodeFactory.instance::numberNode,
				(number) -> number != 2)))
			.isEqualTo("[1,3]");
		assertThat(text(
				new Query<>("object", false, () -> List.of(1), JsonNodeFactory.instance::numberNode, (number) -> true)))
			.isEqualTo("1");
	}

	@Test
	void anotherServiceOrANewerIndexGetsANewResult() {
		assertThat(ask("bikes", 7)).isEqualTo("[1]");
		assertThat(ask("rides", 7)).isEqualTo("[2]");
		assertThat(ask("bikes", 8)).isEqualTo("[3]");
		// Who has read the index a moment ago gets what is newer.
		assertThat(ask("bikes", 7)).isEqualTo("[3]");
	}

	@Test
	void anAnswerIsKeptForAMomentOnly() {
		assertThat(ask("bikes", 7)).isEqualTo("[1]");
		await().atMost(Duration.ofSeconds(30)).until(() -> ask("bikes", 7).equals("[2]"));
	}

	private String ask(String question, long index) {
		return ask(question, index, (number) -> true);
	}

	private String ask(String question, long index, Predicate<Integer> wanted) {
		return text(this.answers.get("service", new Query<>(question, true, () -> List.of(this.made.incrementAndGet()),
				JsonNodeFactory.instance::numberNode, wanted), index, index));
	}

	private String text(Query<Integer> question) {
		return text(this.answers.get("service", question, 7, 7));
	}

	private static String text(Resource answer) {
		try {
			String text = answer.getContentAsString(StandardCharsets.UTF_8);
			assertThat(answer.contentLength()).isEqualTo(text.length());
			return text;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
