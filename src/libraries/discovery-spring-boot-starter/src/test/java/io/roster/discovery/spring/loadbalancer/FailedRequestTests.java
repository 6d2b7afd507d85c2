package io.roster.discovery.spring.loadbalancer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The contract for a request that fails, with every client and
 * {@linkplain HttpLibrary#tested() HTTP library}.
 */
@Tag("slow")
@Tag("other-versions")
class FailedRequestTests {

	/**
	 * How often the instances of the service together carry out the request, and what the
	 * caller gets. After some redirects, that depends on the library. The last column
	 * says whether the instance is ejected.
	 */
	private static final String TABLE = """
			| What happens                           | GET, PUT | POST     | Ejected |
			|----------------------------------------|----------|----------|---------|
			| connection refused                     | 1 answer | 1 answer | yes     |
			| connection refused after a filter      | 1 answer | 1 answer | yes     |
			| connect timeout                        | 1 answer | 1 answer | yes     |
			| closed before the answer               | 2 answer | 1 error  | no      |
			| reset before the answer                | 2 answer | 1 error  | no      |
			| reset within the answer                | 1 error  | 1 error  | no      |
			| read timeout                           | 1 error  | 1 error  | no      |
			| status 503                             | 1 error  | 1 error  | no      |
			| status 429                             | 1 error  | 1 error  | no      |
			| redirect to a refusing address         | 1        | 1        | no      |
			| redirect to the instance which stops   |          | 1        |         |
			| redirect to a healthy address          | 1 answer | 1 answer | no      |
			| redirect with credentials              | 1        | 1        | no      |
			| token server refuses                   | 0 error  | 0 error  | no      |
			| token server refuses with io exception | 0 error  | 0 error  | no      |
			| audit server refuses                   | 1 error  | 1 error  | no      |
			| audit server refuses with io exception | 1 error  | 1 error  | no      |
			| answer of another type                 | 1 error  | 1 error  | no      |
			| body of the request fails              | 0 error  | 0 error  | no      |
			| caller is interrupted                  | 1 error  | 1 error  | no      |
			| browser leaves within the request      | error    | error    | no      |
			| browser leaves within the answer       | 1 error  | 1 error  | no      |
			""";

	/**
	 * Other results than above: the first row that fits holds. An empty cell fits
	 * everything, and a name also fits the longer ones that end with it.
	 */
	private static final String EXCEPTIONS = """
			| What happens                      | Client     | Library               | Request | Result   | Why                                          |
			|-----------------------------------|------------|-----------------------|---------|----------|----------------------------------------------|
			| before the answer                 | gateway    |                       | put     | 1 error  | A gateway does not keep the body.            |
			| closed before the answer          | web client | apache                | get     | 2 answer |                                              |
			| before the answer                 |            | jdk, simple, apache   | get     | 3 answer | The library sends the request twice.         |
			| before the answer                 | web client | apache                | put     | 2 answer |                                              |
			| before the answer                 |            | apache                | put     | 3 answer | The library sends the request twice.         |
			| to a healthy address              | feign, feign with its retries | simple | put, post | 1 error | The library does not follow after a body. |
			| to a healthy address              | web client | apache                | put     | 1 error  | The library does not send the body again.    |
			| to a healthy address              | rest client, rest template, web client | jetty | put | 1 error | Jetty does not follow reliably after a body. |
			| refused, after a filter, connect timeout | webmvc gateway | jetty             | put, post | 0 error | Jetty reads the body before it connects.    |
			""";

	/**
	 * A busy machine can miss Roster's connect timeout, which {@link FailoverTests}
	 * checks.
	 */
	private static final List<String> SETTINGS = List.of("roster.discovery.suspect-grace=0",
			"spring.http.clients.read-timeout=10s", "spring.cloud.openfeign.client.config.default.read-timeout=10000",
			"spring.http.clients.connect-timeout=6s",
			"spring.cloud.openfeign.client.config.default.connect-timeout=6000",
			"spring.cloud.gateway.server.webflux.httpclient.connect-timeout=6000",
			"spring.cloud.gateway.server.webflux.httpclient.response-timeout=10s");

	private static final Pattern SECRETS = Pattern.compile("[\\w-]+=\\[[^]]*secret");

	private static final List<Group> GROUPS = new ArrayList<>();

	private static LocalEnsemble ensemble;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		ExecutorService starter = Executors.newSingleThreadExecutor();
		for (HttpLibrary library : HttpLibrary.tested()) {
			GROUPS.add(new Group(library, CompletableFuture
				.supplyAsync(() -> Callers.with(library, ensemble, Group.CONCURRENT, SETTINGS), starter)));
		}
		starter.shutdown();
	}

	@AfterAll
	static void stop() {
		GROUPS.forEach(Group::close);
		ensemble.close();
	}

	@TestFactory
	List<DynamicTest> eachFailureCausesTheExpectedRetryAndEjection() {
		return failureTests((failure) -> !failure.isSlow());
	}

	@TestFactory
	@Tag("variant")
	List<DynamicTest> eachTimeoutAndInterruptCausesTheExpectedRetryAndEjection() {
		return failureTests(Failure::isSlow);
	}

	private static List<DynamicTest> failureTests(Predicate<Failure> selection) {
		return Arrays.stream(Failure.values())
			.filter(selection)
			.flatMap((failure) -> GROUPS.stream().flatMap((group) -> group.tests(failure)))
			.toList();
	}

	@TestFactory
	List<DynamicTest> serverErrorsCountAgainstAnInstance() {
		return sicknessTests((sickness) -> sickness == Sickness.ANSWERS_500);
	}

	@TestFactory
	@Tag("variant")
	List<DynamicTest> onlyTheOwnServerErrorsOfAnInstanceCountAgainstIt() {
		return sicknessTests((sickness) -> sickness != Sickness.ANSWERS_500);
	}

	private static List<DynamicTest> sicknessTests(Predicate<Sickness> selection) {
		return Arrays.stream(Sickness.values())
			.filter(selection)
			.flatMap((sickness) -> GROUPS.stream().flatMap((group) -> group.tests(sickness)))
			.toList();
	}

	private static Stream<List<String>> rows(String table) {
		return table.lines().skip(2).map((line) -> Arrays.stream(line.split("\\|")).map(String::strip).toList());
	}

	private static String expected(Failure failure, ClientKind client, HttpLibrary library, RequestKind request) {
		List<String> row = rows(TABLE).filter((each) -> each.get(1).equals(failure.toString())).findAny().orElseThrow();
		String result = rows(EXCEPTIONS)
			.filter((each) -> fits(each.get(1), failure) && fits(each.get(2), client) && fits(each.get(3), library)
					&& fits(each.get(4), request))
			.map((each) -> each.get(5))
			.findFirst()
			.orElse(row.get(request.method().equals(HttpMethod.POST) ? 3 : 2));
		return result + ", ejected: " + row.get(4);
	}

	private static boolean fits(String names, Enum<?> value) {
		return names.isEmpty() || Arrays.stream(names.split(", ")).anyMatch(value.toString()::endsWith);
	}

	/** The applications with one HTTP library. */
	private static final class Group implements AutoCloseable {

		/** Each request has a service of its own as long as it lasts. */
		static final int CONCURRENT = 16;

		private final HttpLibrary library;

		private final CompletableFuture<Callers> callers;

		private final ExecutorService threads = Executors.newFixedThreadPool(CONCURRENT);

		private final BlockingQueue<String> services = IntStream.range(0, CONCURRENT)
			.mapToObj((number) -> "peers-" + number)
			.collect(Collectors.toCollection(LinkedBlockingQueue::new));

		Group(HttpLibrary library, CompletableFuture<Callers> callers) {
			this.library = library;
			this.callers = callers;
		}

		Stream<DynamicTest> tests(Failure failure) {
			return Arrays.stream(ClientKind.values())
				.filter((client) -> client.canHave(this.library))
				.flatMap((client) -> Arrays.stream(RequestKind.values())
					.filter((request) -> failure.canHappen(client, request))
					.map((request) -> test(client, request, failure)));
		}

		Stream<DynamicTest> tests(Sickness sickness) {
			return Arrays.stream(ClientKind.values())
				.filter((client) -> client.canHave(this.library) && sickness.isSeenBy(client))
				.map((client) -> {
					CompletableFuture<Void> result = this.callers.thenAcceptAsync((callers) -> {
						String service = this.services.remove();
						try {
							sickness.check(callers, client, service);
						}
						finally {
							this.services.add(service);
						}
					}, this.threads);
					return DynamicTest.dynamicTest(client + " with " + this.library + ": " + sickness, result::join);
				});
		}

		private DynamicTest test(ClientKind client, RequestKind request, Failure failure) {
			String expected = expected(failure, client, this.library, request);
			CompletableFuture<String> result = this.callers
				.thenApplyAsync((callers) -> result(callers, client, request, failure, expected), this.threads);
			return DynamicTest.dynamicTest(client + " with " + this.library + ": " + request + ", " + failure,
					() -> assertThat(result.join()).startsWith(expected));
		}

		private String result(Callers callers, ClientKind client, RequestKind request, Failure failure,
				String expected) {
			String service = this.services.remove();
			try (FailedRequest failed = new FailedRequest(callers, client, request, failure, service)) {
				FailedRequest.Result result = failed.send();
				// a blocking socket ignores an interrupt, and waits for its timeout
				if (failure != Failure.CALLER_IS_INTERRUPTED) {
					assertThat(result.timedOut()).as("%s", result).isEqualTo(failure == Failure.READ_TIMEOUT);
				}
				// Without Roster, timing decides what Jetty does after a 307 with a body.
				boolean isComparable = this.library != HttpLibrary.JETTY || request != RequestKind.PUT;
				if (failure.isFollowed() && !client.isGateway() && isComparable) {
					String without = failed.outcomeWithoutRoster();
					assertThat(result.outcome()).startsWith(without.startsWith("answer") ? "answer" : "");
					assertThat(secrets(without)).as("%s with %s: %s", client, this.library, request)
						.containsAll(without.startsWith("answer") ? secrets(result.outcome()) : List.of());
				}
				String cell = expected.split(",")[0];
				String count = Character.isDigit(cell.charAt(0)) ? String.valueOf(result.carriedOut()) : "";
				String outcome = cell.matches("\\d") ? "" : result.outcome().split("[: ]")[0];
				return (count + " " + outcome).strip() + ", ejected: " + (result.ejected() ? "yes" : "no")
						+ result.attempts();
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
			finally {
				this.services.add(service);
			}
		}

		/** What the other server got to know. */
		private static List<String> secrets(String outcome) {
			return SECRETS.matcher(outcome).results().map(MatchResult::group).toList();
		}

		@Override
		public void close() {
			this.threads.shutdown();
			this.callers.join().close();
		}

	}

}
