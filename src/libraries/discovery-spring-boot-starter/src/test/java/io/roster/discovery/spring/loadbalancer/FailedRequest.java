package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.micrometer.observation.Observation;
import io.roster.discovery.balance.AttemptOutcome;
import io.roster.discovery.spring.HttpMessage;
import io.roster.discovery.spring.Peer;
import io.roster.discovery.spring.ScriptedPeer;

import org.springframework.core.io.InputStreamResource;

import static org.awaitility.Awaitility.await;

/**
 * One request to a service with two instances. The first one fails. The second one is
 * healthy, and gets requests only while the first one is ejected.
 */
final class FailedRequest implements AutoCloseable {

	static final Peer REFUSING = Peer.refusing();

	private static final Peer UNREACHABLE = Peer.unreachable();

	private static final AtomicInteger NUMBERS = new AtomicInteger();

	private final Callers callers;

	private final ClientKind client;

	private final RequestKind request;

	private final Failure failure;

	private final String service;

	private final ScriptedPeer first;

	private final ScriptedPeer second = new ScriptedPeer((received, answer) -> answer.ok());

	private final ScriptedPeer elsewhere = new ScriptedPeer((received, answer) -> answer.ok());

	private final Thread caller = Thread.currentThread();

	private boolean returned;

	FailedRequest(Callers callers, ClientKind client, RequestKind request, Failure failure, String service) {
		this.callers = callers;
		this.client = client;
		this.request = request;
		this.failure = failure;
		this.service = service;
		this.first = open();
	}

	private ScriptedPeer open() {
		return new ScriptedPeer((received, answer) -> this.failure.script().run(this, received, answer));
	}

	/** A server that is no instance of the service. */
	Peer elsewhere() {
		return this.elsewhere;
	}

	void awaitHeadOfAnswer() {
		await().until(() -> this.callers.inFlight(this.service) == 0);
	}

	/** A late interrupt would hit the next case of this thread. */
	synchronized void interruptCaller() {
		if (!this.returned) {
			this.caller.interrupt();
		}
	}

	/** Sends the request. */
	Result send() throws Exception {
		Peer instance = switch (this.failure) {
			case CONNECTION_REFUSED, CONNECTION_REFUSED_AFTER_A_FILTER -> REFUSING;
			case CONNECT_TIMEOUT -> UNREACHABLE;
			default -> this.first;
		};
		String node = this.callers.replaceInstances(this.service, instance, this.second);
		String path = NUMBERS.incrementAndGet() + "/" + this.failure.name();
		int before = this.callers.observedAttempts(this.service).size();
		String outcome = outcome(ClientKind.uri(this.service, path));
		await().until(() -> this.callers.hasRecordedAll(this.service) && this.first.isIdle() && this.second.isIdle());
		List<HttpMessage> carriedOut = Stream.of(this.first, this.second)
			.flatMap((peer) -> peer.requests().stream())
			.filter((received) -> received.path().endsWith(path))
			.toList();
		List<String> attempts = this.callers.observedAttempts(this.service)
			.stream()
			.skip(before)
			.map(FailedRequest::describe)
			.toList();
		boolean timedOut = this.callers.observedAttempts(this.service)
			.stream()
			.skip(before)
			.map(Observation.Context::getError)
			.anyMatch((error) -> ConnectionFailure.of(error) == AttemptOutcome.FAILED);
		if (this.failure == Failure.CONNECTION_REFUSED_AFTER_A_FILTER) {
			outcome = carriedOut.stream()
				.map((received) -> received.headers().get(UserFilters.KEY))
				.filter((values) -> values.size() > 1)
				.map((values) -> "answer with the header " + values)
				.findAny()
				.orElse(outcome);
		}
		return new Result(carriedOut.size(), outcome, this.callers.ejected(this.service).contains(node), timedOut,
				attempts);
	}

	/** What the caller gets if the same client sends the request to an address. */
	String outcomeWithoutRoster() throws IOException {
		String path = ClientKind.uri(this.service, this.failure.name()).getPath();
		return outcome(URI.create("http://127.0.0.1:" + this.first.port() + path));
	}

	private String outcome(URI uri) throws IOException {
		int before = this.elsewhere.requests().size();
		if (this.failure == Failure.BROWSER_LEAVES_WITHIN_THE_REQUEST
				|| this.failure == Failure.BROWSER_LEAVES_WITHIN_THE_ANSWER) {
			leave(URI.create(this.client.gateway(this.callers) + uri.getPath()));
			return "error";
		}
		try {
			Object body = (this.failure == Failure.BODY_OF_THE_REQUEST_FAILS) ? new InputStreamResource(failing())
					: this.request.body();
			int answer = this.client.send(this.callers, this.request.method(), uri, body);
			return "answer: " + answer + this.elsewhere.requests().stream().skip(before).toList();
		}
		catch (RuntimeException ex) {
			StringBuilder text = new StringBuilder("error:");
			for (Throwable cause = ex; cause != null; cause = cause.getCause()) {
				text.append(' ').append(cause.getClass().getSimpleName());
			}
			return text.toString();
		}
		finally {
			synchronized (this) {
				this.returned = true;
				Thread.interrupted();
			}
		}
	}

	private void leave(URI uri) throws IOException {
		try (Browser browser = new Browser(uri)) {
			if (this.failure == Failure.BROWSER_LEAVES_WITHIN_THE_REQUEST) {
				browser.send(this.request.method(), uri, 1000, this.request.body());
				await().until(() -> this.callers.inFlight(this.service) == 1);
			}
			else {
				browser.send(this.request.method(), uri, this.request.body().length(), this.request.body());
				browser.awaitAnswer();
			}
		}
	}

	private static InputStream failing() {
		return new InputStream() {

			private int left = 10;

			@Override
			public int read() throws IOException {
				if (this.left == 0) {
					throw new IOException("The source of the body fails");
				}
				this.left--;
				return 'a';
			}

		};
	}

	private static String describe(Observation.Context attempt) {
		StringBuilder text = new StringBuilder("\n" + attempt.getLowCardinalityKeyValue("outcome"));
		for (Throwable cause = attempt.getError(); cause != null; cause = cause.getCause()) {
			text.append("\n    ").append(cause);
		}
		return text.toString();
	}

	@Override
	public void close() {
		this.first.close();
		this.second.close();
		this.elsewhere.close();
	}

	/**
	 * What became of a request.
	 *
	 * @param carriedOut how often both instances together have carried it out
	 * @param outcome what the caller got
	 * @param ejected whether the first instance has been ejected
	 * @param timedOut whether a read timeout counts against an instance
	 * @param attempts how each attempt ended
	 */
	record Result(int carriedOut, String outcome, boolean ejected, boolean timedOut, List<String> attempts) {
	}

}
