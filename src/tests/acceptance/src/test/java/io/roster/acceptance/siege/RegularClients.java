package io.roster.acceptance.siege;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import com.sun.net.httpserver.HttpServer;
import io.roster.acceptance.Http;
import io.roster.locks.client.AcquireOptions;
import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;

/**
 * Clients that work while the attacker does: holders of locks, an instance that was
 * registered over REST, a consumer that reads its service's list, one that asks for it
 * over DNS, an instance that registry-server checks, and liveness probes.
 */
final class RegularClients implements AutoCloseable {

	static final String SERVICE = "regular";

	private static final int LOCKS = 10;

	private static final Duration TTL = Duration.ofSeconds(30);

	private static final Duration HEARTBEAT = Duration.ofSeconds(5);

	private static final Duration LOOK = Duration.ofMillis(500);

	/** A check of an instance is made each second, and may be late on a busy machine. */
	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

	private static final int MOST_SILENCE = 5;

	private final List<HeldLock> held = new ArrayList<>();

	private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(4);

	private final AtomicInteger lists = new AtomicInteger();

	private final ApiClient registry;

	private final Findings findings;

	private final LockClient locks;

	private final String instance;

	private final int dnsPort;

	private final HttpServer checked;

	private volatile long lastCheck = System.nanoTime();

	/** How often DNS has not answered in a row. */
	private int silence;

	RegularClients(Deployment deployment, Findings findings) throws IOException, InterruptedException {
		this.registry = deployment.registry();
		this.findings = findings;
		URI url = deployment.locks().service().uri("");
		String key = deployment.locks().key();
		this.locks = LockClient.builder().url(url).owner(SERVICE).bearerToken(() -> key).build();
		for (int i = 0; i < LOCKS; i++) {
			HeldLock lock = this.locks.acquire("regular-" + i, AcquireOptions.defaults().withTtl(TTL));
			lock.onLost((lost) -> findings.add("a regular client has lost a lock", lost::toString));
			this.held.add(lock);
		}
		Http.Answer registered = this.registry.call("POST", "/api/v1/services/" + SERVICE + "/instances",
				"{\"address\":\"127.0.0.1\",\"port\":9000,\"ttl\":\"%ds\"}".formatted(TTL.toSeconds()));
		this.instance = registered.json().path("id").asString();
		this.dnsPort = deployment.dnsPort();
		this.checked = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.checked.createContext("/", (exchange) -> {
			this.lastCheck = System.nanoTime();
			exchange.sendResponseHeaders(200, -1);
			exchange.close();
		});
		this.checked.start();
		this.registry.call("POST", "/api/v1/services/" + SERVICE + "-checked/instances",
				"{\"address\":\"127.0.0.1\",\"port\":%d,\"check\":{\"http\":\"/\",\"interval\":\"1s\"}}"
					.formatted(this.checked.getAddress().getPort()));
		repeat(this::beat, HEARTBEAT);
		repeat(this::resolve, HEARTBEAT);
		repeat(this::look, LOOK);
		deployment.services().forEach((service) -> repeat(new LivenessProbe(service, findings), LivenessProbe.PERIOD));
	}

	private void repeat(Runnable task, Duration pause) {
		ScheduledFuture<?> unused = this.timer.scheduleWithFixedDelay(task, pause.toMillis(), pause.toMillis(),
				TimeUnit.MILLISECONDS);
	}

	private void beat() {
		Http.Answer answer = this.registry.call("PUT",
				"/api/v1/services/" + SERVICE + "/instances/" + this.instance + "/heartbeat", "");
		if (answer.status() >= 400 && answer.status() != 503) {
			this.findings.add("a heartbeat is answered " + answer.status(), answer::body);
		}
	}

	private void resolve() {
		if (System.nanoTime() - this.lastCheck > LONGEST_PAUSE.toNanos()) {
			this.findings.add("the checks of others delay those of a regular instance", LONGEST_PAUSE::toString);
		}
		try {
			int answers = Dns.ask(this.dnsPort, SERVICE + ".roster");
			this.silence = 0;
			if (answers < 1) {
				this.findings.add("DNS lacks a registered instance", () -> answers + " answers");
			}
		}
		catch (IOException ex) {
			this.silence++;
		}
		if (this.silence == MOST_SILENCE) {
			this.findings.add("DNS does not answer over TCP", () -> MOST_SILENCE + " times in a row");
		}
	}

	private void look() {
		Http.Answer answer = this.registry.get("/api/v1/services/" + SERVICE);
		if (answer.is(200)) {
			this.lists.incrementAndGet();
			if (!answer.body().contains('"' + this.instance + '"')) {
				this.findings.add("the list lacks a registered instance", answer::body);
			}
		}
		else if (answer.status() != 0) {
			this.findings.add("a consumer is answered " + answer.status(), answer::body);
		}
	}

	/**
	 * What others could try to harm: the names of the service, of a lock and of what is
	 * in them.
	 */
	List<String> names() {
		return List.of(SERVICE, this.instance, this.held.get(0).lock(), this.held.get(0).lease().toString());
	}

	/** How often the consumer was answered. */
	int lists() {
		return this.lists.get();
	}

	/**
	 * Renews each lease once more, and so finds out whether the service still knows it.
	 */
	void renewAll() throws InterruptedException {
		for (HeldLock lock : this.held) {
			lock.renew();
		}
		beat();
		look();
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
		this.checked.stop(0);
		this.held.forEach((lock) -> lock.closeAsync().join());
		this.locks.close();
	}

}
