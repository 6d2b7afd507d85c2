package io.roster.registry.compat.consul;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import io.roster.coordination.Subscription;
import io.roster.discovery.directory.Directory;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.compat.consul.ConsulAnswers.Query;
import io.roster.registry.instances.catalog.LongPolls;
import io.roster.registry.shared.problem.Problem;
import io.roster.registry.shared.secrets.MetadataAccess;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.io.Resource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Answers Consul queries, either immediately or, for a blocking query, after a change or
 * a timeout. A waiting query does not occupy a thread.
 */
@Component
@RequiredArgsConstructor
class ConsulQueries {

	private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);

	private static final Duration MAX_WAIT = Duration.ofMinutes(10);

	/**
	 * How long this replica may lag behind the replica that the client queried before.
	 * Limits the wait if the client's index is ahead of this replica.
	 */
	private static final Duration MAX_REPLICA_LAG = Duration.ofSeconds(1);

	/** Ignoring these parameters would return wrong entries. */
	private static final List<String> UNSUPPORTED_PARAMETERS = List.of("filter", "node-meta", "ns", "partition",
			"peer");

	private final Directory directory;

	private final ConsulIndex index;

	private final ConsulProperties properties;

	private final LongPolls longPolls;

	private final ConsulAnswers answers;

	/**
	 * Answers a query. If the request has an {@code index} other than 0 and the service
	 * has not changed since, the response is deferred until a change or the timeout. A
	 * client whose index is ahead of this replica waits for at most one second.
	 * @param name the name of the service, ignoring case, or {@link ConsulIndex#ALL}
	 * @param query the query
	 * @param request the HTTP request
	 * @return a {@code ResponseEntity}, or a {@code DeferredResult} if the response is
	 * deferred
	 * @throws InvalidRequestException if a parameter is malformed or unsupported, or
	 * names another datacenter
	 */
	Object answer(String name, Query<?> query, HttpServletRequest request) {
		String service = name.toLowerCase(Locale.ROOT);
		rejectUnsupportedParameters(request);
		requireDatacenter(request);
		long clientIndex = parseIndex(request);
		Duration wait = parseWait(request);
		Query<?> ownQuery = query.cachedFor(MetadataAccess.of(request));
		if (clientIndex == 0 || this.index.lastChangeOf(service) > clientIndex) {
			return createResponse(service, ownQuery, clientIndex);
		}
		boolean clientIsAhead = clientIndex > this.index.newest();
		if (clientIsAhead && wait.compareTo(MAX_REPLICA_LAG) > 0) {
			wait = MAX_REPLICA_LAG;
		}
		return this.longPolls.respondOnChange(request, wait, (changed) -> {
			Subscription subscription = this.index.subscribe(service, changed);
			if (this.index.lastChangeOf(service) > clientIndex) {
				changed.run();
			}
			return subscription;
		}, () -> createResponse(service, ownQuery, clientIndex));
	}

	/** The index is read first, so that the body is at least as recent as the index. */
	private ResponseEntity<Resource> createResponse(String service, Query<?> query, long clientIndex) {
		long changed = this.index.lastChangeOf(service);
		long responseIndex = Math.max(changed, Math.min(clientIndex, this.index.newest()));
		Problem.requireLoaded(this.directory.loaded(), this.directory::refusal);
		return ResponseEntity.ok()
			.contentType(MediaType.APPLICATION_JSON)
			.header("X-Consul-Index", Long.toString(responseIndex))
			.header("X-Consul-KnownLeader", Boolean.toString(!this.directory.stale()))
			.header("X-Consul-LastContact", Long.toString(Math.max(0, this.directory.age().toMillis())))
			.body(this.answers.get(service, query, changed, responseIndex));
	}

	/**
	 * Returns an empty catalog, or status 401 for a blocking query: anonymous callers
	 * must not use up the limit of open requests. The catalog has an index, because a
	 * client without an index repeats its request without a pause.
	 */
	static ResponseEntity<String> answerWithoutToken(HttpServletRequest request) {
		if (parseIndex(request) > 0) {
			return ResponseEntity.status(HttpStatus.UNAUTHORIZED)
				.header(HttpHeaders.WWW_AUTHENTICATE, "Bearer")
				.contentType(MediaType.TEXT_PLAIN)
				.body("Watching the catalog needs a token. Set an API key of Roster as the client's token.\n");
		}
		return ResponseEntity.ok()
			.contentType(MediaType.APPLICATION_JSON)
			.header("X-Consul-Index", "1")
			.header("X-Consul-KnownLeader", "true")
			.header("X-Consul-LastContact", "0")
			.body("{}");
	}

	/**
	 * Throws an {@link InvalidRequestException} if any of the
	 * {@link #UNSUPPORTED_PARAMETERS} has a non-empty value.
	 */
	static void rejectUnsupportedParameters(HttpServletRequest request) {
		for (String parameter : UNSUPPORTED_PARAMETERS) {
			if (StringUtils.hasLength(request.getParameter(parameter))) {
				throw new InvalidRequestException(parameter, "Roster does not know the parameter '" + parameter + "'.");
			}
		}
	}

	private void requireDatacenter(HttpServletRequest request) {
		String datacenter = request.getParameter("dc");
		if (StringUtils.hasLength(datacenter) && !datacenter.equals(this.properties.datacenter())) {
			throw new InvalidRequestException("dc", "There is no datacenter '" + datacenter + "', only '"
					+ this.properties.datacenter() + "': roster.consul.datacenter names it.");
		}
	}

	/**
	 * Returns whether a flag parameter is set, that is, present with no value or with any
	 * value other than {@code false}, {@code f} or {@code 0}, ignoring case.
	 */
	static boolean isSet(@Nullable String value) {
		return value != null && !Set.of("false", "f", "0").contains(value.toLowerCase(Locale.ROOT));
	}

	private static long parseIndex(HttpServletRequest request) {
		String text = Objects.requireNonNullElse(request.getParameter("index"), "");
		if (!text.matches("\\d{0,18}")) {
			throw new InvalidRequestException("index", "index must be a number, but is '" + text + "'.");
		}
		return text.isEmpty() ? 0 : Long.parseLong(text);
	}

	/**
	 * As in Consul, 0 or no value selects the default, and any other number needs a unit.
	 */
	private static Duration parseWait(HttpServletRequest request) {
		String text = Objects.requireNonNullElse(request.getParameter("wait"), "");
		if (text.matches("0*[1-9]\\d*")) {
			throw new InvalidRequestException("wait", "wait needs a unit, such as 60s, and is '" + text + "'.");
		}
		Duration wait = text.isEmpty() ? DEFAULT_WAIT : GoDuration.parse("wait", text);
		if (wait.isZero()) {
			return DEFAULT_WAIT;
		}
		return (wait.compareTo(MAX_WAIT) > 0) ? MAX_WAIT : wait;
	}

}
