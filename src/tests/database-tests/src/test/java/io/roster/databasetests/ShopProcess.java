package io.roster.databasetests;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.roster.locks.client.LeaseLostException;
import reactor.core.publisher.Mono;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** An instance of the {@link Shop} in a process of its own, which can be suspended. */
final class ShopProcess implements AutoCloseable {

	private static final String ANSWER = "answer: ";

	private final Process process;

	private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

	ShopProcess(String... properties) throws IOException {
		List<String> command = new ArrayList<>(
				List.of(System.getProperty("java.home") + "/bin/java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
						"-cp", System.getProperty("java.class.path"), ShopProcess.class.getName()));
		command.addAll(List.of(properties));
		this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
		Thread reader = new Thread(() -> this.process.inputReader().lines().forEach((line) -> {
			if (line.startsWith(ANSWER)) {
				this.answers.add(line.substring(ANSWER.length()));
			}
			else {
				System.out.println(line);
			}
		}));
		reader.setDaemon(true);
		reader.start();
	}

	/**
	 * Takes commands until its input ends. {@code add KIND ID} adds 1 twelve times.
	 * {@code hold KIND ID} reads, and writes after the command {@code write}.
	 */
	public static void main(String[] properties) {
		try (ConfigurableApplicationContext shop = Shop.run(properties)) {
			answer("ready");
			CompletableFuture<Boolean> write = new CompletableFuture<>();
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach((line) -> {
				String[] words = line.split(" ", -1);
				switch (words[0]) {
					case "add" -> answer(Kind.valueOf(words[1]).addTwelve(shop, words[2]).thenReturn("added"));
					case "hold" -> answer(hold(shop, Kind.valueOf(words[1]), words[2], write));
					default -> write.complete(true);
				}
			});
		}
	}

	/** Without a transaction, only the method itself can ask for its lock. */
	private static Mono<String> hold(ConfigurableApplicationContext shop, Kind kind, String id,
			CompletableFuture<?> write) {
		return kind.call(shop, id, (lock) -> {
			long read = Shop.total(shop, id);
			answer("holding");
			write.join();
			return (kind.hasTransaction() || lock.isHeld()) ? Shop.write(shop, id, read + 1) : 0L;
		}).map((rows) -> kind + " wrote " + rows).onErrorReturn(LeaseLostException.class, kind + " wrote 0");
	}

	private static void answer(Mono<String> result) {
		result.subscribe(ShopProcess::answer, (failure) -> answer(failure.toString()));
	}

	private static void answer(String text) {
		System.out.println(ANSWER + text);
	}

	void send(String command) throws IOException {
		this.process.outputWriter().append(command).append('\n').flush();
	}

	String nextAnswer() throws InterruptedException {
		return Objects.requireNonNullElse(this.answers.poll(3, TimeUnit.MINUTES), "no answer");
	}

	void signal(String name) throws IOException, InterruptedException {
		assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + this.process.pid()).start().waitFor())
			.isZero();
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

}
