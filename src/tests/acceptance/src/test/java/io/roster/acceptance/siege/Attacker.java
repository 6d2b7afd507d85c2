package io.roster.acceptance.siege;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Does all attacks at once, each on a thread of its own with choices of its own.
 */
final class Attacker {

	private static final int CALLERS = 3;

	private static final int STREAMS = 1_500;

	private static final int HALF_REQUESTS = 4_000;

	private static final List<String> ROLES = List.of("viewer", "client", "operator");

	private final List<Attack> attacks = new ArrayList<>();

	/**
	 * Prepares the attacks.
	 * @param registryServer the first service
	 * @param lockService the other one
	 * @param dnsPort the DNS server of registry-server
	 * @param others names of things of other clients
	 * @param findings takes what is wrong with the answers
	 */
	Attacker(Target registryServer, Target lockService, int dnsPort, List<String> others, Findings findings)
			throws IOException {
		List<Target> targets = List.of(registryServer, lockService);
		for (int i = 0; i < CALLERS; i++) {
			this.attacks.add(new RandomCalls(targets, others, findings));
		}
		this.attacks.add(new HostileRequests(targets, findings));
		this.attacks.add(new HeldConnections(targets, STREAMS, Attacker::read));
		this.attacks.add(new HeldConnections(targets, HALF_REQUESTS, Attacker::half));
		this.attacks.add(new SlowInstances(registryServer));
		this.attacks.add(DeafClients.ofDns(registryServer, dnsPort));
		this.attacks.add(DeafClients.ofLocks(lockService));
	}

	/** Asks for something that is long or never ends. */
	private static byte[] read(Target target, Random random) {
		List<String> paths = target.operations()
			.stream()
			.filter((operation) -> operation.method().equals("GET"))
			.map((operation) -> operation.path().replaceAll("\\{\\w+}", "siege-a"))
			.toList();
		String role = ROLES.get(random.nextInt(ROLES.size()));
		String path = paths.get(random.nextInt(paths.size()));
		return RawHttp.request("GET", path + "?path=/siege&recursive=true", target.key(role), "");
	}

	/** Stops anywhere in a request, often in its body, for which a thread may wait. */
	private static byte[] half(Target target, Random random) {
		byte[] request = RawHttp.request("POST", "/api/v1/services/siege-a/instances?x=" + "x".repeat(2_000),
				target.key("client"), "{\"address\":\"127.0.0.1\",\"port\":1}");
		return Arrays.copyOf(request,
				request.length - 1 - random.nextInt((random.nextInt(4) == 0) ? 30 : request.length));
	}

	/**
	 * Attacks, and gives back all connections at the end.
	 * @param seed makes all choices
	 * @param time how long
	 * @return how often something was done
	 */
	long run(long seed, Duration time) throws InterruptedException, ExecutionException {
		long end = System.nanoTime() + time.toNanos();
		ExecutorService threads = Executors.newFixedThreadPool(this.attacks.size());
		try {
			List<Callable<Long>> tasks = new ArrayList<>();
			for (int i = 0; i < this.attacks.size(); i++) {
				Attack attack = this.attacks.get(i);
				Random random = new Random(seed * this.attacks.size() + i);
				tasks.add(() -> repeat(attack, random, end));
			}
			long strikes = 0;
			for (Future<Long> task : threads.invokeAll(tasks)) {
				strikes += task.get();
			}
			return strikes;
		}
		finally {
			threads.shutdownNow();
		}
	}

	private static long repeat(Attack attack, Random random, long end) throws IOException {
		long strikes = 0;
		try (attack) {
			while (System.nanoTime() < end) {
				try {
					attack.strike(random);
				}
				catch (IOException ex) {
					// A service may refuse a connection, and close one that it has.
				}
				strikes++;
			}
		}
		return strikes;
	}

}
