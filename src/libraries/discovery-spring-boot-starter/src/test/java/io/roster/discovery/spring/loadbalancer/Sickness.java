package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.util.List;

import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;
import org.springframework.http.HttpMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchException;

/**
 * How one of three instances answers each request, and whether it is ejected for that.
 */
enum Sickness {

	ANSWERS_500(true, (answer, failing) -> answer.send("500 Internal Server Error", "")),

	ANSWERS_404(false, (answer, failing) -> answer.send("404 Not Found", "")),

	REDIRECTS_TO_A_SERVER_THAT_ANSWERS_500(false,
			(answer, failing) -> answer.redirect("GET", "http://127.0.0.1:" + failing.port() + "/elsewhere")),

	A_FILTER_MAKES_500_OF_ITS_ANSWER(false,
			(answer, failing) -> answer.send("200 OK", "", UserFilters.STATUS + ": 500")),

	A_FILTER_HIDES_ITS_500(true,
			(answer, failing) -> answer.send("500 Internal Server Error", "", UserFilters.STATUS + ": 200"));

	private static final int MOST_FAILURES = 15;

	private final boolean ejected;

	private final Script script;

	Sickness(boolean ejected, Script script) {
		this.ejected = ejected;
		this.script = script;
	}

	/** Roster sees only the last answer of a client that Spring Boot has not built. */
	boolean isSeenBy(ClientKind client) {
		return !client.isOfTutorials() || this == ANSWERS_500 || this == ANSWERS_404;
	}

	/** Sends requests until the instance is ejected, or has had enough of them. */
	void check(Callers callers, ClientKind client, String service) {
		try (ScriptedPeer failing = new ScriptedPeer(
				(request, answer) -> ANSWERS_500.script.run(answer, answer.peer()));
				ScriptedPeer sick = new ScriptedPeer((request, answer) -> this.script.run(answer, failing));
				Peer healthy = Peer.answeringAtOnce();
				Peer other = Peer.answeringAtOnce()) {
			String node = callers.replaceInstances(service, sick, "1", List.of(healthy, other));
			int sent = 0;
			while (sick.requests().size() < MOST_FAILURES && !callers.ejected(service).contains(node)) {
				assertThat(sent++).as("requests").isLessThan(100 * MOST_FAILURES);
				Exception ignored = catchException(() -> client.call(callers, HttpMethod.GET, service));
			}
			assertThat(callers.ejected(service).contains(node)).as("ejected").isEqualTo(this.ejected);
			if (this.ejected) {
				int before = sick.requests().size();
				for (int i = 0; i < 15; i++) {
					Exception ignored = catchException(() -> client.call(callers, HttpMethod.GET, service));
				}
				assertThat(sick.requests().size() - before).as("probes").isLessThan(3);
			}
			else {
				assertThat(sent).as("requests until it has had its third").isLessThan(4 * MOST_FAILURES);
			}
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	@FunctionalInterface
	private interface Script {

		void run(ScriptedPeer.Answer answer, Peer failing) throws IOException;

	}

}
