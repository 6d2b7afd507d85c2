package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.Attempts;
import io.roster.discovery.balance.Call;
import io.roster.discovery.balance.Outcome;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.spring.failover.RequestResult;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerProperties;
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

	/** The metric and the span of one attempt, until the head of the answer. */
	public static final String OBSERVATION = "roster.discovery.attempts";

	private static final int LONGEST_CONNECT_MILLIS = 1_000;

	/** A smaller body fits into the buffers, so its client can read an early answer. */
	private static final int UPLOAD_BYTES = 64 * 1024;

	private static final ThreadLocal<@Nullable Attempt> CURRENT = new ThreadLocal<>();

	private final @Nullable Observation parent;

	/** {@code null} if the client has no adapter, which would report its exchange. */
	private final @Nullable Attempts attempts;

	/** Whether the request has had an attempt before this one. */
	final boolean repeated;

	/** The exception of the attempt before this one, if it had one. */
	final @Nullable Throwable earlier;

	/** Is shared by all attempts of the request. */
	final RequestResult result;

	private long begunAt;

	private volatile @Nullable ServiceInstance instance;

	private @Nullable Call call;

	private Observation observation = Observation.NOOP;

	private boolean ended;

	private @Nullable Outcome outcome;

	/** The client follows no redirect within the exchange: nobody else can fail in it. */
	volatile boolean alone;

	/** A gateway waits for its own client. A timeout is then no fault of the instance. */
	volatile boolean awaitsBody;

	/** A part of a stream has been passed on, so the request cannot be sent again. */
	volatile boolean consumed;

	/** Whether the client of the WebFlux gateway that makes this attempt has left. */
	volatile BooleanSupplier clientDisconnected = () -> false;

	private volatile boolean upload;

	private volatile int status;

	/** Differs from the first status after a redirect, or an interceptor's own retry. */
	private int lastStatus;

	Attempt(@Nullable Attempts attempts, @Nullable Observation parent) {
		this.attempts = attempts;
		this.parent = parent;
		this.repeated = false;
		this.earlier = null;
		this.result = new RequestResult();
	}

	private Attempt(Attempt previous, @Nullable Throwable failure) {
		this.attempts = previous.attempts;
		this.parent = previous.parent;
		this.repeated = true;
		this.earlier = failure;
		this.result = previous.result;
		this.result.ended(Outcome.UNKNOWN, 0);
	}

	/** The attempt that an adapter has left in its request or thread, or a new one. */
	static Attempt of(@Nullable RequestData request) {
		Attempt left = (request != null && request.getAttributes().get(ATTRIBUTE) instanceof Attempt own) ? own
				: CURRENT.get();
		return (left != null && left.instance() == null) ? left : withoutAdapter();
	}

	private static Attempt withoutAdapter() {
		return new Attempt((Attempts) null, null);
	}

	Attempts attempts() {
		return (this.attempts != null) ? this.attempts : new Attempts(1, false);
	}

	/** Returns whether {@link Failover} sends this attempt, and reports its result. */
	boolean hasAdapter() {
		return this.attempts != null;
	}

	/**
	 * Returns the next attempt, or {@code null} if the request ends with this one.
	 * @param failure the client's exception, or {@code null} if it returned an answer
	 * @param retry the settings of the called service
	 */
	synchronized @Nullable Attempt next(@Nullable Throwable failure, LoadBalancerProperties.Retry retry) {
		if (this.outcome == null || this.consumed) {
			return null;
		}
		boolean repeats;
		if (retry.isEnabled() && retry.getRetryableStatusCodes().contains(this.lastStatus)) {
			repeats = attempts().repeatAfterRetryableStatus(retry.getMaxRetriesOnNextServiceInstance());
		}
		else {
			repeats = failure != null && attempts().repeatAfter(this.outcome, System.nanoTime() - this.begunAt);
		}
		return repeats ? new Attempt(this, failure) : null;
	}

	/**
	 * Moves the request to a new attempt, for an exchange that outlasts the client's
	 * call. The end of this attempt then says nothing.
	 */
	synchronized Attempt takeOver() {
		Attempt taken = new Attempt(this.attempts, this.parent);
		this.result.moveTo(taken.result);
		taken.begunAt = this.begunAt;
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
		return sending(uri.getScheme(), uri.getHost(), uri.getPort());
	}

	static @Nullable Attempt sending(@Nullable String scheme, @Nullable String host, int port) {
		Attempt current = CURRENT.get();
		return (current != null && current.isTo(scheme, host, port)) ? current : null;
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
			CURRENT.set(outer);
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
		Attempt attempt = withoutAdapter();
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
		this.begunAt = System.nanoTime();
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

	@Nullable ServiceInstance instance() {
		return this.instance;
	}

	boolean isTo(URI uri) {
		return isTo(uri.getScheme(), uri.getHost(), uri.getPort());
	}

	private boolean isTo(@Nullable String scheme, @Nullable String host, int port) {
		ServiceInstance chosen = instance();
		return chosen != null && host != null && bare(chosen.getHost()).equalsIgnoreCase(bare(host))
				&& port(chosen.getPort(), scheme) == port(port, scheme);
	}

	/** Without the brackets that an IPv6 address has in a URI. */
	private static String bare(String host) {
		return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
	}

	/** An instance may have no port either: that of its scheme is meant. */
	static int port(int port, URI uri) {
		return port(port, uri.getScheme());
	}

	private static int port(int port, @Nullable String scheme) {
		if (port >= 0) {
			return port;
		}
		return ("https".equalsIgnoreCase(scheme) || "wss".equalsIgnoreCase(scheme)) ? 443 : 80;
	}

	/** Tells the length of the body, which is negative for a stream. */
	void sends(long bytes) {
		this.upload = bytes < 0 || bytes > UPLOAD_BYTES;
	}

	/** Runs the exchange with the instance, and reports how it ended. */
	<T> T exchange(Sending<T> exchange, Failover.Blocking<T, Integer> status) throws IOException {
		try {
			T answer = exchange.send();
			answered(status.apply(answer));
			return answer;
		}
		catch (IOException ex) {
			failedHereOrElsewhere(ex);
			throw ex;
		}
		catch (RuntimeException ex) {
			// Jetty's client has one for a request that the instance has not processed
			if (ConnectionFailure.of(ex) != Outcome.UNKNOWN && failedHereOrElsewhere(ex).isOfConnection()) {
				throw new IOException(ex.getMessage(), ex);
			}
			throw ex;
		}
	}

	/**
	 * A client that follows redirects by itself does not tell who refused a connection:
	 * the instance is asked, which blocks. Whoever has refused a request, the instance
	 * may have carried it out.
	 */
	Outcome failedHereOrElsewhere(Throwable cause) {
		Outcome how = ConnectionFailure.of(cause);
		if (!this.alone && how == Outcome.REFUSED && acceptsConnections()) {
			return exchanged(Outcome.UNKNOWN, cause);
		}
		return (!this.alone && how == Outcome.NOT_PROCESSED) ? exchanged(Outcome.DROPPED, cause) : failed(cause);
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
		synchronized (this) {
			this.outcome = Outcome.of(status);
			this.lastStatus = status;
			this.result.ended(this.outcome, status);
			if (!this.ended && status > 0) {
				this.status = status;
				this.observation.lowCardinalityKeyValue("status", status / 100 + "xx");
			}
		}
		end("answered", null, Outcome.of(status));
	}

	/** The exchange failed. After an answer, something else did, such as a redirect. */
	Outcome failed(Throwable cause) {
		Outcome how = ConnectionFailure.of(cause);
		if (how == Outcome.UNKNOWN && this.attempts != null && ConnectionFailure.isNoHttp(cause)) {
			how = Outcome.FAILED;
		}
		return exchanged((how == Outcome.DROPPED && this.upload) ? Outcome.UPLOAD_DROPPED : how, cause);
	}

	/** The source of the body, or the caller of a gateway, ended the exchange. */
	void endedElsewhere(Throwable cause) {
		exchanged(Outcome.UNKNOWN, cause);
	}

	/** An interceptor may send the request more than once. The furthest one counts. */
	private Outcome exchanged(Outcome how, Throwable cause) {
		Outcome furthest;
		synchronized (this) {
			furthest = (this.outcome == null || this.outcome.compareTo(how) < 0) ? how : this.outcome;
			this.outcome = furthest;
		}
		end(how.isOfConnection() ? "refused" : "failed", cause,
				(this.awaitsBody && !how.isOfConnection()) ? Outcome.UNKNOWN : how);
		return furthest;
	}

	/**
	 * The client's call has ended. An adapter has reported the exchange before, so this
	 * end is that of an interceptor. So is a bare timeout: HTTP libraries wrap theirs.
	 */
	void completed(int status, @Nullable Throwable cause) {
		if (this.attempts != null || cause instanceof TimeoutException) {
			end((cause != null) ? "failed" : "answered", cause, Outcome.UNKNOWN);
		}
		else if (cause != null) {
			failed(cause);
		}
		else {
			answered(status);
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
		end(this.awaitsBody ? Outcome.UNKNOWN : Outcome.CANCELLED);
	}

	private void end(String tag, @Nullable Throwable cause, Outcome end) {
		Call running;
		synchronized (this) {
			running = this.ended ? null : this.call;
			this.ended = true;
			if (running != null) {
				this.result.ended(end, this.status);
			}
		}
		if (running != null) {
			running.end(end, this.status);
			this.observation.lowCardinalityKeyValue("outcome", tag);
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
	interface Sending<T> {

		T send() throws IOException;

	}

}
