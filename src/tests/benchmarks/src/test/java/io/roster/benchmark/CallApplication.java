package io.roster.benchmark;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;

/**
 * The application of the part "call". Its class path decides whether it has Roster. It
 * answers each line {@code <client> <target> <threads> <duration>} with a
 * {@link CallCost}, and ends if a call fails or has a wrong answer. It answers a line
 * with only {@code <client>} with a {@link CallCheck}.
 */
final class CallApplication {

	static final int MOST_THREADS = 64;

	static final String FAILED = "failed";

	private final ExecutorService callers = Executors.newFixedThreadPool(MOST_THREADS);

	private final ExecutorService gatewayUsers = Executors.newFixedThreadPool(MOST_THREADS,
			(task) -> new Thread(task, ThreadUsage.UNCOUNTED));

	private final ThreadLocal<HttpConnection> gatewayConnection = ThreadLocal.withInitial(this::connectToGateway);

	/** Each call returns whether its answer is right. */
	private final Map<String, Callable<Boolean>> calls = new HashMap<>();

	private final ApplicationContext context;

	private CallApplication(String[] args) {
		this.context = new SpringApplicationBuilder(Application.class, CallStack.valueOf(args[0]).configuration())
			.properties("spring.main.banner-mode=off", "spring.application.name=benchmark", "logging.level.root=error",
					"server.address=" + CallBackends.HOST, "server.port=0", "server.tomcat.keep-alive-timeout=1h",
					"server.tomcat.max-keep-alive-requests=-1",
					"spring.http.clients.imperative.factory=http-components")
			.properties(Arrays.copyOfRange(args, 1, args.length))
			.run();
	}

	/**
	 * Runs until the input ends.
	 * @param args the {@link CallStack}, followed by properties
	 */
	public static void main(String[] args) {
		// Linux does not learn a new name of the main thread.
		new Thread(() -> {
			try {
				new CallApplication(args).answerInput();
			}
			catch (Throwable ex) {
				ex.printStackTrace();
				ChildProcess.say(FAILED);
			}
			Runtime.getRuntime().halt(0);
		}, ThreadUsage.UNCOUNTED).start();
	}

	static boolean isAddress(String target) {
		return target.startsWith(CallBackends.HOST);
	}

	private void answerInput() throws Exception {
		ChildProcess.say(ChildProcess.READY);
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			ChildProcess.say(answer(line.split(" ", -1)));
		}
	}

	private String answer(String[] words) throws Exception {
		CallClient client = CallClient.valueOf(words[0]);
		if (words.length == 1) {
			return CallCheck.run(createCall(client, CallCheck.SERVICE), this.context).line();
		}
		return measure(client, words[1], Integer.parseInt(words[2]), Duration.parse(words[3])).line();
	}

	private CallCost measure(CallClient client, String target, int threads, Duration time) throws Exception {
		Callable<Boolean> call = this.calls.computeIfAbsent(client + " " + target, (key) -> createCall(client, target));
		ExecutorService executor = client.isGateway() ? this.gatewayUsers : this.callers;
		ThreadUsage before = new ThreadUsage();
		long end = System.nanoTime() + time.toNanos();
		Callable<Long> loop = () -> repeat(call, end);
		long count = 0;
		for (Future<Long> result : executor.invokeAll(Collections.nCopies(threads, loop))) {
			count += result.get();
		}
		return new ThreadUsage().perCallSince(before, count);
	}

	private static long repeat(Callable<Boolean> call, long end) throws Exception {
		long count = 0;
		do {
			if (!call.call()) {
				throw new IllegalStateException("A call has a wrong answer");
			}
			count++;
		}
		while (System.nanoTime() - end < 0);
		return count;
	}

	private Callable<Boolean> createCall(CallClient client, String target) {
		return switch (client) {
			case RESTCLIENT -> ServletCalls.restClient(this.context, target);
			case FEIGN -> ServletCalls.feign(this.context, target);
			case WEBCLIENT -> ReactiveCalls.webClient(this.context, target);
			case GRPC -> ReactiveCalls.grpc(this.context, target);
			case WEBMVC_GATEWAY, WEBFLUX_GATEWAY -> () -> callGateway(target);
		};
	}

	private boolean callGateway(String target) throws IOException {
		HttpConnection.Answer answer = this.gatewayConnection.get().get("/" + target);
		return answer.ok() && answer.body().equals(CallBackends.BODY);
	}

	private HttpConnection connectToGateway() {
		String port = this.context.getEnvironment().getRequiredProperty("local.server.port");
		try {
			return new HttpConnection(URI.create("http://" + CallBackends.HOST + ":" + port), "");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
