package io.roster.acceptance.console;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.acceptance.ApiKeys;
import io.roster.acceptance.Http;
import io.roster.acceptance.Repository;
import io.roster.acceptance.RunningApplication;
import io.roster.acceptance.RunningDemo;
import io.roster.ensemble.FreePorts;
import org.awaitility.Awaitility;

import org.springframework.util.FileSystemUtils;

/**
 * A night on call: makes trouble in a demo, for an operator to find in the console.
 * {@code ./mvnw -Pnight} starts the demo, makes the trouble, and waits until Ctrl-C.
 */
public final class Night implements AutoCloseable {

	/** One instance of it comes and goes all the time. */
	static final String FLAPPING = "rentals";

	/** Its last instance was lost. */
	static final String LOST = "payments";

	/** They left in good order. */
	static final List<String> FINISHED = IntStream.rangeClosed(1, 8).mapToObj((number) -> "job-" + number).toList();

	/** One owner holds each of these locks, and three others wait. */
	static final List<String> WAITED_FOR = IntStream.rangeClosed(1, 12)
		.mapToObj((number) -> "ledger-" + number)
		.toList();

	private static final int FLAPPING_PORT = 9793;

	private static final int PAUSE_SECONDS = 3;

	private final RunningDemo demo;

	private final Path folder;

	private final ScheduledExecutorService comings = Executors.newSingleThreadScheduledExecutor();

	Night(RunningDemo demo, Path folder) {
		this.demo = demo;
		this.folder = folder;
	}

	/**
	 * The program.
	 * @param args none
	 * @throws IOException if the folder of the demo cannot be written
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void main(String[] args) throws IOException, InterruptedException {
		Path folder = Repository.root().resolve("src/tests/acceptance/target/night");
		FileSystemUtils.deleteRecursively(folder);
		Files.createDirectories(folder);
		RunningDemo demo = RunningDemo.start(folder);
		Night night = new Night(demo, folder);
		Runtime.getRuntime().addShutdownHook(new Thread(() -> {
			night.close();
			demo.close();
		}));
		night.begin();
		System.out.println("The console: " + night.registry("/") + ". Ctrl-C stops the demo.");
		new CountDownLatch(1).await();
	}

	/** Makes all of the trouble, and returns while one instance goes on flapping. */
	void begin() {
		queueForLocks();
		register(FLAPPING, FLAPPING_PORT - 1, "1h");
		ScheduledFuture<?> unused = this.comings.scheduleWithFixedDelay(this::comeAndGo, 0, PAUSE_SECONDS,
				TimeUnit.SECONDS);
		register(LOST, 9801, "1s");
		register(LOST, 9802, "1s");
		FINISHED.forEach((service) -> Http.delete(registry("/api/v1/services/" + service + "/instances/"
				+ register(service, 9810, "1h").json().path("id").asString())));
		int leader = this.demo.awaitLeader();
		int follower = leader % 3 + 1;
		this.demo.member("stop", follower);
		changePrice();
		this.demo.member("start", follower);
		this.demo.member("stop", leader);
		Awaitility.await("another leader")
			.atMost(Duration.ofSeconds(60))
			.until(() -> !List.of(0, leader).contains(this.demo.leader()));
		this.demo.member("start", leader);
	}

	/** An election delays the expiry, and the next instance must not overlap this one. */
	private void comeAndGo() {
		register(FLAPPING, FLAPPING_PORT, "1s");
		Awaitility.await("the expiry")
			.pollDelay(Duration.ofSeconds(2))
			.atMost(Duration.ofMinutes(2))
			.ignoreExceptions()
			.until(() -> Http.get(registry("/api/v1/services/" + FLAPPING)).json().findValuesAsString("port"),
					List.of(Integer.toString(FLAPPING_PORT - 1))::equals);
	}

	/** By two operators, at a registry server that asks who they are. */
	private void changePrice() {
		String ann = ApiKeys.random();
		String ben = ApiKeys.random();
		String[] properties = Stream
			.concat(Stream.of("spring.cloud.zookeeper.connect-string=" + this.demo.connectString()), Stream
				.concat(ApiKeys.properties(0, "ann", "operator", ann), ApiKeys.properties(1, "ben", "operator", ben)))
			.toArray(String[]::new);
		RunningApplication server = RunningApplication.launch("registry-server", FreePorts.next(), this.folder,
				properties);
		try {
			URI price = server.awaitReady().uri("/api/v1/config/bikesvc/ride.price");
			put(price, "2.75", ann);
			put(price, "27.50", ben);
		}
		finally {
			server.stop();
		}
	}

	private static void put(URI property, String value, String key) {
		Http.Answer answer = Http.send(HttpRequest.newBuilder(property)
			.header("Content-Type", "application/json")
			.header("Authorization", "Bearer " + key)
			.PUT(BodyPublishers.ofString("{\"value\":\"" + value + "\"}")));
		if (answer.status() >= 300) {
			throw new IllegalStateException("the price was not changed: " + answer.body());
		}
	}

	private void queueForLocks() {
		DemoLocks locks = new DemoLocks(this.demo.uri("lock-service", 0, "/"));
		WAITED_FOR.forEach((lock) -> List.of("billing-1", "billing-2", "billing-3", "billing-4")
			.forEach((owner) -> locks.queue(lock, owner)));
		locks.queue("stock", "ann");
		locks.queue("orders", "ben");
		locks.queue("orders", "ann");
		locks.queue("stock", "ben");
	}

	private Http.Answer register(String service, int port, String ttl) {
		return Http.post(registry("/api/v1/services/" + service + "/instances"),
				"{\"address\":\"127.0.0.1\",\"port\":" + port + ",\"ttl\":\"" + ttl + "\"}");
	}

	private URI registry(String path) {
		return this.demo.uri("registry-server", 0, path);
	}

	/** Ends the flapping, and leaves the demo as it is. */
	@Override
	public void close() {
		this.comings.shutdownNow();
	}

}
