package io.roster.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * All clients of one server, in a process of their own. Each client has its own times:
 * they are spread over the interval.
 */
final class SimulatedEurekaClients {

	/** Before the command, how often each client sends a heartbeat and fetches. */
	static final String INTERVAL = "interval ";

	/** The command that makes one client register again. */
	static final String AGAIN = "again";

	/** The command that asks what was sent. */
	static final String TRAFFIC = "traffic";

	private static final int THREADS = 32;

	private static final int INSTANCES = 5;

	private static final int FIRST_PORT = 30_000;

	private final SimulatedEurekaClient.Traffic traffic = new SimulatedEurekaClient.Traffic();

	private final List<SimulatedEurekaClient> clients = new ArrayList<>();

	/** What the clients have registered with. */
	private Duration interval = Duration.ZERO;

	private ScheduledExecutorService timers = Executors.newScheduledThreadPool(THREADS);

	private SimulatedEurekaClients(URI server, int count, List<String> named) {
		for (String each : named) {
			String[] parts = each.split(":", 2);
			this.clients.add(new SimulatedEurekaClient(server, parts[0], Integer.parseInt(parts[1]), this.traffic));
		}
		for (int i = this.clients.size(); i < count; i++) {
			this.clients.add(new SimulatedEurekaClient(server, "load-" + i / INSTANCES, FIRST_PORT + i, this.traffic));
		}
	}

	/**
	 * Obeys the commands until the input ends.
	 * @param args the server, the number of clients, and {@code service:port} of those
	 * that stand for a real instance
	 */
	public static void main(String[] args) throws Exception {
		SimulatedEurekaClients clients = new SimulatedEurekaClients(URI.create(args[0]), Integer.parseInt(args[1]),
				List.of(args).subList(2, args.length));
		ChildProcess.say(ChildProcess.READY);
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			if (line.startsWith(INTERVAL)) {
				clients.start(Duration.parse(line.substring(INTERVAL.length())));
			}
			else if (line.equals(AGAIN)) {
				clients.clients.get(clients.clients.size() - 1).register(clients.interval);
			}
			ChildProcess.say(clients.traffic.toString());
		}
		Runtime.getRuntime().halt(0);
	}

	/** All go on with these times, and register if they have not yet. */
	private void start(Duration next) throws Exception {
		this.timers.shutdownNow();
		if (!this.timers.awaitTermination(1, TimeUnit.MINUTES)) {
			throw new IllegalStateException("a request has no answer");
		}
		if (this.interval.isZero()) {
			this.interval = next;
			registerAll();
		}
		this.timers = Executors.newScheduledThreadPool(THREADS);
		long nanos = next.toNanos();
		for (int i = 0; i < this.clients.size(); i++) {
			SimulatedEurekaClient client = this.clients.get(i);
			long first = nanos / this.clients.size() * i;
			repeat(client::renew, first, nanos);
			repeat(client::fetch, first, nanos);
		}
	}

	private void registerAll() throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		try {
			List<Callable<Void>> calls = new ArrayList<>();
			for (SimulatedEurekaClient client : this.clients) {
				calls.add(() -> {
					client.register(this.interval);
					return null;
				});
			}
			for (Future<Void> call : threads.invokeAll(calls)) {
				call.get();
			}
		}
		finally {
			threads.shutdown();
		}
	}

	private void repeat(Request request, long first, long nanos) {
		ScheduledFuture<?> unused = this.timers.scheduleAtFixedRate(() -> {
			try {
				request.send();
			}
			catch (IOException ex) {
				// Its client does the same: the next one may have an answer.
				System.out.println(ex);
			}
		}, first, nanos, TimeUnit.NANOSECONDS);
	}

	@FunctionalInterface
	private interface Request {

		void send() throws IOException;

	}

}
