package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.roster.discovery.balance.Call;
import io.roster.discovery.balance.Outcome;
import io.roster.discovery.lane.Lanes;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;

/**
 * One request to one instance: counted as in flight and observed, until the first of its
 * methods ends it.
 * <p>
 * Around the exchange with the instance, a client does more: interceptors call other
 * servers, and redirects lead to them. So the innermost part of the client that can tell
 * them apart reports how the exchange ended. It finds the attempt as an attribute of the
 * request or, if the client blocks, on its own thread.
 */
public final class Attempt implements AutoCloseable {

	static final String ATTRIBUTE = Attempt.class.getName();

	/**
	 * The name of the metric and the span for one attempt: the time until the head of the
	 * answer.
	 */
	public static final String OBSERVATION = "roster.discovery.attempts";

	private static final int LONGEST_CONNECT_MILLIS = 1_000;

	private static final ThreadLocal<@Nullable Attempt> CURRENT = new ThreadLocal<>();

	private final @Nullable Observation parent;

	private final boolean reported;

	private @Nullable ServiceInstance instance;

	private @Nullable Call call;

	private Observation observation = Observation.NOOP;

	private boolean ended;

	private @Nullable ConnectionFailure failure;

	private volatile boolean last;

	private volatile boolean alone;

	private volatile boolean awaitsBody;

	/**
	 * Makes an attempt that is not sent yet, of a client that reports its exchange.
	 * @param parent the client's own observation; {@code null} for that of the thread
	 */
	Attempt(@Nullable Observation parent) {
		this(parent, true);
	}

	private Attempt(@Nullable Observation parent, boolean reported) {
		this.parent = parent;
		this.reported = reported;
	}

	/**
	 * Makes an attempt of a reactive client, which carries its observation in the
	 * subscriber's context, and ends it when the request is cancelled too.
	 * @param request sends the request
	 */
	static <T> Mono<T> using(Function<Attempt, Mono<T>> request) {
		return Mono.deferContextual((context) -> Mono
			.using(() -> new Attempt(context.getOrDefault(ObservationThreadLocalAccessor.KEY, null)), request));
	}

	/**
	 * The attempt that the client has left in its request or on this thread, or a new
	 * one.
	 */
	static Attempt of(Request<?> request) {
		if (attributes(request).get(ATTRIBUTE) instanceof Attempt attempt) {
			return attempt;
		}
		Attempt current = CURRENT.get();
		return (current != null && current.instance() == null) ? current : new Attempt(null, false);
	}

	/** Counts the attempts of a request, from 1. */
	Attempt numbered(int number, FailoverPolicy policy) {
		this.last = policy.isLast(number);
		return this;
	}

	/** Whether a request has failed before, and gets no attempt after this one. */
	static boolean isLast(Request<?> request) {
		Attempt attempt = (attributes(request).get(ATTRIBUTE) instanceof Attempt own) ? own : CURRENT.get();
		return attempt != null && attempt.last && attempt.instance() == null;
	}

	/** What the client says about its request; not every client does. */
	static Map<String, Object> attributes(Request<?> request) {
		RequestData data = ServiceBalancers.data(request);
		return (data != null) ? data.getAttributes() : Map.of();
	}

	/**
	 * Moves the request to a new attempt, for an exchange that outlasts the client's
	 * call. The end of this attempt then says nothing.
	 */
	synchronized Attempt takeOver() {
		Attempt taken = new Attempt(this.parent);
		taken.instance = this.instance;
		taken.call = this.call;
		taken.observation = this.observation;
		taken.ended = this.ended;
		this.ended = true;
		return taken;
	}

	/**
	 * The attempt whose request this thread is sending.
	 * @param uri where the thread sends something
	 * @return {@code null} if this goes elsewhere, as the calls of an interceptor do
	 */
	static @Nullable Attempt sending(URI uri) {
		Attempt current = CURRENT.get();
		return (current != null && current.isTo(uri)) ? current : null;
	}

	/**
	 * Sends the request with a client that blocks. Its parts find the attempt by
	 * {@link #sending}.
	 */
	<T> T onThisThread(Sending<T> request) throws IOException {
		Attempt outer = CURRENT.get();
		CURRENT.set(this);
		try {
			return request.send();
		}
		finally {
			if (outer != null) {
				CURRENT.set(outer);
			}
			else {
				CURRENT.remove();
			}
		}
	}

	/**
	 * Observes a request of a client that chooses its instance by itself.
	 * @param chosen the instance
	 * @param begun its count of the request
	 * @param registry gets the observation
	 * @return the attempt
	 */
	public static Attempt begun(ServiceInstance chosen, Call begun, ObservationRegistry registry) {
		Attempt attempt = new Attempt(null);
		attempt.begin(chosen, begun, registry);
		return attempt;
	}

	/** The request may have been cancelled while its instance was chosen. */
	synchronized void begin(ServiceInstance chosen, Call begun, ObservationRegistry registry) {
		if (this.ended) {
			begun.end(Outcome.UNKNOWN);
			return;
		}
		this.instance = chosen;
		this.call = begun;
		this.observation = Observation.createNotStarted(OBSERVATION, registry)
			.contextualName("attempt " + chosen.getServiceId())
			.lowCardinalityKeyValue("service", Lanes.serviceOf(chosen.getServiceId()))
			.lowCardinalityKeyValue("lane", Objects.requireNonNullElse(Lanes.laneOf(chosen.getServiceId()), ""))
			.lowCardinalityKeyValue("status", "")
			.highCardinalityKeyValue("instance", Objects.requireNonNullElse(chosen.getInstanceId(), chosen.getHost()));
		if (this.parent != null) {
			this.observation.parentObservation(this.parent);
		}
		this.observation.start();
	}

	/**
	 * Where the request was sent to.
	 * @return {@code null} before that
	 */
	synchronized @Nullable ServiceInstance instance() {
		return this.instance;
	}

	boolean isTo(URI uri) {
		ServiceInstance chosen = instance();
		return chosen != null && uri.getHost() != null && bare(chosen.getHost()).equalsIgnoreCase(bare(uri.getHost()))
				&& port(chosen.getPort(), uri) == port(uri.getPort(), uri);
	}

	/** The address may be resolved, and then spells IPv6 in its own way. */
	boolean isTo(InetSocketAddress address) {
		ServiceInstance chosen = instance();
		return chosen != null && (chosen.getPort() < 0 || chosen.getPort() == address.getPort())
				&& (chosen.getHost().equalsIgnoreCase(address.getHostString())
						|| (chosen.getHost().contains(":") && address.getAddress() instanceof Inet6Address));
	}

	/** Without the brackets that an IPv6 address has in a URI. */
	private static String bare(String host) {
		return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
	}

	/** An instance may have no port either: that of its scheme is meant. */
	static int port(int port, URI uri) {
		if (port >= 0) {
			return port;
		}
		return ("https".equalsIgnoreCase(uri.getScheme()) || "wss".equalsIgnoreCase(uri.getScheme())) ? 443 : 80;
	}

	/**
	 * The client follows redirects only after the exchange with the instance, if at all:
	 * nobody else can fail in it.
	 */
	void sentAlone() {
		this.alone = true;
	}

	/**
	 * Says whether a gateway waits for the body from its own client. A timeout meanwhile
	 * is not the fault of the instance.
	 */
	void awaitsBody(boolean awaits) {
		this.awaitsBody = awaits;
	}

	/**
	 * Runs the exchange with the instance, and reports how it ended.
	 */
	<T> T exchange(Sending<T> exchange, Status<T> status) throws IOException {
		try {
			T answer = exchange.send();
			answered(status.of(answer));
			return answer;
		}
		catch (IOException ex) {
			failedHereOrElsewhere(ex);
			throw ex;
		}
		catch (RuntimeException ex) {
			// Jetty's client has one for a request that the instance has not processed
			if (ConnectionFailure.of(ex) == ConnectionFailure.OTHER) {
				throw ex;
			}
			failedHereOrElsewhere(ex);
			if (failure() == ConnectionFailure.OTHER) {
				throw ex;
			}
			throw new IOException(ex.getMessage(), ex);
		}
	}

	/**
	 * A client that follows redirects by itself does not tell who refused a connection:
	 * the instance is asked, which blocks. Whoever has refused a request, the instance
	 * may have carried it out.
	 */
	void failedHereOrElsewhere(Throwable cause) {
		ConnectionFailure how = ConnectionFailure.of(cause);
		if (!this.alone && how == ConnectionFailure.NEVER_SENT && acceptsConnections()) {
			endedElsewhere(cause);
		}
		else {
			failed((!this.alone && how == ConnectionFailure.NOT_PROCESSED) ? ConnectionFailure.NO_ANSWER : how, cause);
		}
	}

	/** The same for a client that must not be blocked. */
	Mono<Void> failedHereOrElsewhereLater(Throwable cause) {
		Mono<Void> report = Mono.fromRunnable(() -> failedHereOrElsewhere(cause));
		return this.alone ? report : report.subscribeOn(Schedulers.boundedElastic());
	}

	private boolean acceptsConnections() {
		ServiceInstance chosen = instance();
		if (chosen == null) {
			return false;
		}
		try (Socket socket = new Socket()) {
			int port = (chosen.getPort() >= 0) ? chosen.getPort() : port(-1, chosen.getUri());
			socket.connect(new InetSocketAddress(bare(chosen.getHost()), port), LONGEST_CONNECT_MILLIS);
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * The head of the instance's own answer is there.
	 * @param status as in HTTP
	 */
	public void answered(int status) {
		exchanged(ConnectionFailure.OTHER);
		observe(status);
		end("answered", null, Outcome.of(status));
	}

	private synchronized void observe(int status) {
		if (!this.ended && status > 0) {
			this.observation.lowCardinalityKeyValue("status", status / 100 + "xx");
		}
	}

	/**
	 * The client's call has an answer. If that came from the instance, it has been
	 * reported before, by all clients that can. So an interceptor has made this one.
	 */
	void completed(int status) {
		if (this.reported) {
			end("answered", null, Outcome.UNKNOWN);
		}
		else {
			answered(status);
		}
	}

	/**
	 * The exchange with the instance failed. After an answer, something else did: a
	 * redirect, for example.
	 */
	void failed(@Nullable Throwable cause) {
		failed(ConnectionFailure.of(cause), cause);
	}

	private void failed(ConnectionFailure how, @Nullable Throwable cause) {
		exchanged(how);
		if (how != ConnectionFailure.OTHER) {
			end("refused", cause, (how == ConnectionFailure.NO_ANSWER) ? Outcome.DROPPED : Outcome.REFUSED);
		}
		else {
			boolean ofInstance = ConnectionFailure.isReadTimeout(cause)
					|| (this.reported && ConnectionFailure.isNoHttp(cause));
			end("failed", cause, (ofInstance && !this.awaitsBody) ? Outcome.FAILED : Outcome.UNKNOWN);
		}
	}

	/** An interceptor may send the request more than once. */
	private synchronized void exchanged(ConnectionFailure how) {
		if (this.failure == null || this.failure.compareTo(how) < 0) {
			this.failure = how;
		}
	}

	/**
	 * How the exchange with the instance failed.
	 * @return {@link ConnectionFailure#OTHER} also if it did not fail, or never began
	 */
	synchronized ConnectionFailure failure() {
		return (this.failure != null) ? this.failure : ConnectionFailure.OTHER;
	}

	/**
	 * Something else than the instance ended the exchange: the source of the body, for
	 * example, or the caller of a gateway.
	 */
	void endedElsewhere(Throwable cause) {
		exchanged(ConnectionFailure.OTHER);
		end("failed", cause, Outcome.UNKNOWN);
	}

	/**
	 * The client's call failed. If the exchange with the instance was the cause, that has
	 * been reported before, by all clients that can.
	 */
	void ended(@Nullable Throwable cause) {
		// HTTP clients wrap their timeouts: a bare one comes from a filter
		if (this.reported || cause instanceof TimeoutException) {
			end("failed", cause, Outcome.UNKNOWN);
		}
		else {
			failed(cause);
		}
	}

	/**
	 * Ends an attempt that has no answer.
	 * @param outcome what happened
	 */
	public void end(Outcome outcome) {
		end("unknown", null, outcome);
	}

	/** The request was cancelled, or nobody knows how it ended. */
	@Override
	public void close() {
		end("unknown", null, this.awaitsBody ? Outcome.UNKNOWN : Outcome.CANCELLED);
	}

	private void end(String outcome, @Nullable Throwable cause, Outcome end) {
		Call running;
		synchronized (this) {
			running = this.ended ? null : this.call;
			this.ended = true;
		}
		if (running != null) {
			running.end(end);
			this.observation.lowCardinalityKeyValue("outcome", outcome);
			if (cause != null) {
				this.observation.error(cause);
			}
			this.observation.stop();
		}
	}

	/**
	 * What a client does that blocks.
	 *
	 * @param <T> the answer
	 */
	@FunctionalInterface
	interface Sending<T> {

		T send() throws IOException;

	}

	/**
	 * Reads the status of an answer. A client may return before it has the answer, and
	 * then waits here.
	 *
	 * @param <T> the answer
	 */
	@FunctionalInterface
	interface Status<T> {

		int of(T answer) throws IOException;

	}

}
