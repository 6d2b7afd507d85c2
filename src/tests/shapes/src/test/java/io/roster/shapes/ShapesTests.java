package io.roster.shapes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application's shape does not decide whether Roster works. The same shape without
 * Roster's jars shows that the expected results are those of Spring Cloud ZooKeeper.
 */
class ShapesTests {

	private static final String RECEIPT = "Thank you for riding";

	private static final List<String> CALLBACKS = List.of("blocking method", "reactive method", "scheduled method",
			"Reactor after a lock", "Reactor without a lock", "listener of the start", "listener of instances",
			"listener of values");

	private static final List<String> LISTENERS_OF_LOCKS = List.of("listener of a granted leadership",
			"listener of a revoked leadership", "listener of a lease", "listener of lost locks");

	private static final List<String> LOCKS = List.of("lock of the blocking method", "lock of the reactive method",
			"lock of the scheduled method");

	private static LocalEnsemble ensemble;

	private static Server server;

	@BeforeAll
	static void start(@TempDir Path folder) throws IOException {
		ensemble = LocalEnsemble.start(1);
		server = new Server(ensemble.connectString(), folder);
	}

	@AfterAll
	static void stop() {
		server.close();
		ensemble.close();
	}

	@ParameterizedTest
	@MethodSource("io.roster.shapes.Shape#selected")
	void theApplicationWorksAsWithoutRoster(Shape shape, @TempDir Path folder) throws Exception {
		try (Rental plain = new Rental(shape, false, server, folder);
				Rental rental = new Rental(shape, true, server, folder)) {
			Map<String, String> expected = use(plain);
			assertThat(expected).as("without Roster").isEqualTo(each(CALLBACKS, RECEIPT));
			plain.program().stop();

			assertThat(use(rental)).containsAllEntriesOf(expected).containsAllEntriesOf(each(LOCKS, "held"));
			rental.program()
				.await(() -> assertThat(server.useOfPrice(rental.name())).isEqualTo("2.75 is IN_USE in 1 of 1"));
			assertOneCandidate(rental);
			assertThat(rental.warningsOfRoster()).isEmpty();

			assertThat(loseLocks(rental)).containsAllEntriesOf(each(LISTENERS_OF_LOCKS, RECEIPT));
			if (shape == Shape.WAR) {
				assertUndeploysCompletely(rental);
			}
			rental.program().stop();
			assertThat(rental.warningsOfRoster()).hasSize(2)
				.allMatch((warning) -> warning.contains("was lost: REVOKED"));
		}
	}

	/** Does all that needs no Roster, and returns the results of the callbacks. */
	private static Map<String, String> use(Rental rental) {
		rental.awaitObservations(List.of("listener of the start"));
		awaitOffer(rental, Rental.FIRST_PRICE);
		rental.post("/rides");
		server.setPrice(rental.name(), "2.75");
		awaitOffer(rental, "2.75");
		assertThat(server.instances(rental.name())).as("the instances of %s", rental.name()).hasSize(1);
		return rental.awaitObservations(CALLBACKS);
	}

	private static void awaitOffer(Rental rental, String price) {
		rental.program().await(() -> assertThat(rental.get("/offer-by-name")).isEqualTo(price + ": " + RECEIPT));
	}

	private static void assertOneCandidate(Rental rental) {
		rental.awaitObservations(List.of("listener of a granted leadership"));
		JsonNode election = server.queue(rental.leaderLock());
		assertThat(election.path("holders")).hasSize(1);
		assertThat(election.path("waiters")).isEmpty();
	}

	private static Map<String, String> loseLocks(Rental rental) {
		String lock = rental.name() + "-dock";
		rental.post("/locks/" + lock);
		server.revokeHolder(lock);
		server.revokeHolder(rental.leaderLock());
		return rental.awaitObservations(LISTENERS_OF_LOCKS);
	}

	/** Without Roster, a WAR leaks the client that has imported its configuration. */
	private static void assertUndeploysCompletely(Rental rental) {
		rental.undeploy();
		rental.program().await(() -> assertThat(rental.get("/host/war")).as("what is left of the WAR").isEmpty());
	}

	private static Map<String, String> each(List<String> subjects, String result) {
		Map<String, String> results = new TreeMap<>();
		subjects.forEach((subject) -> results.put(subject, result));
		return results;
	}

}
