package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

import io.roster.discovery.spring.HttpMessage;
import io.roster.discovery.spring.ScriptedPeer;
import org.springframework.http.HttpMethod;

/**
 * How a request fails, at its instance or elsewhere.
 */
enum Failure {

	CONNECTION_REFUSED,

	/** The same, and a filter behind the load balancer adds a header. */
	CONNECTION_REFUSED_AFTER_A_FILTER,

	CONNECT_TIMEOUT,

	CLOSED_BEFORE_THE_ANSWER((failed, request, answer) -> {
	}),

	RESET_BEFORE_THE_ANSWER((failed, request, answer) -> answer.reset()),

	RESET_WITHIN_THE_ANSWER((failed, request, answer) -> {
		answer.begin();
		failed.awaitHeadOfAnswer();
		answer.reset();
	}),

	READ_TIMEOUT((failed, request, answer) -> answer.awaitEnd()),

	/** Some libraries take the header as an invitation. */
	STATUS_503((failed, request, answer) -> answer.send("503 Service Unavailable", "", "Retry-After: 1")),

	STATUS_429((failed, request, answer) -> answer.send("429 Too Many Requests", "", "Retry-After: 1")),

	REDIRECT_TO_A_REFUSING_ADDRESS((failed, request, answer) -> answer.redirect(request.method(),
			"http://127.0.0.1:" + FailedRequest.REFUSING.port() + "/elsewhere")),

	REDIRECT_TO_THE_INSTANCE_WHICH_STOPS((failed, request, answer) -> {
		answer.peer().stopListening();
		answer.redirect(request.method(), "/elsewhere");
	}),

	REDIRECT_TO_A_HEALTHY_ADDRESS((failed, request, answer) -> answer.redirect(request.method(),
			"http://127.0.0.1:" + failed.elsewhere().port() + "/elsewhere")),

	REDIRECT_WITH_CREDENTIALS(REDIRECT_TO_A_HEALTHY_ADDRESS.script),

	/** A filter behind the load balancer calls this server first. */
	TOKEN_SERVER_REFUSES,

	TOKEN_SERVER_REFUSES_WITH_IO_EXCEPTION,

	/** The filter calls this server when it has the answer. */
	AUDIT_SERVER_REFUSES,

	AUDIT_SERVER_REFUSES_WITH_IO_EXCEPTION,

	ANSWER_OF_ANOTHER_TYPE((failed, request, answer) -> answer.json("{}")),

	BODY_OF_THE_REQUEST_FAILS,

	CALLER_IS_INTERRUPTED((failed, request, answer) -> {
		failed.interruptCaller();
		answer.awaitEnd();
	}),

	BROWSER_LEAVES_WITHIN_THE_REQUEST,

	BROWSER_LEAVES_WITHIN_THE_ANSWER((failed, request, answer) -> {
		answer.write("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n");
		for (int i = 0; i < 1000; i++) {
			answer.write("a bike".repeat(1000));
		}
	});

	private static final Set<Failure> OF_GATEWAYS = EnumSet.of(BROWSER_LEAVES_WITHIN_THE_REQUEST,
			BROWSER_LEAVES_WITHIN_THE_ANSWER);

	private static final Set<Failure> OF_OTHERS = EnumSet.of(ANSWER_OF_ANOTHER_TYPE, BODY_OF_THE_REQUEST_FAILS,
			CALLER_IS_INTERRUPTED);

	private static final Set<Failure> OF_BODIES = EnumSet.of(BODY_OF_THE_REQUEST_FAILS,
			BROWSER_LEAVES_WITHIN_THE_REQUEST);

	private static final Set<Failure> SLOW = EnumSet.of(CONNECT_TIMEOUT, READ_TIMEOUT, CALLER_IS_INTERRUPTED);

	/** Roster has no say in these if Spring Boot has not configured the client. */
	private static final Set<Failure> OF_SPRING_BOOT = EnumSet.of(REDIRECT_TO_THE_INSTANCE_WHICH_STOPS, STATUS_503,
			STATUS_429);

	private static final Set<ClientKind> WITH_ANY_BODY = EnumSet.of(ClientKind.REST_CLIENT, ClientKind.REST_TEMPLATE,
			ClientKind.WEB_CLIENT);

	private final Script script;

	Failure() {
		this((failed, request, answer) -> answer.ok());
	}

	Failure(Script script) {
		this.script = script;
	}

	Script script() {
		return this.script;
	}

	/** Whether another server answers. */
	boolean isFollowed() {
		return this == REDIRECT_TO_A_HEALTHY_ADDRESS || this == REDIRECT_WITH_CREDENTIALS;
	}

	/** Whether the caller may have to wait for a timeout. */
	boolean isSlow() {
		return SLOW.contains(this);
	}

	/**
	 * Tutorials set no timeouts. What is slow is tried with two kinds of requests only.
	 */
	boolean canHappen(ClientKind client, RequestKind request) {
		return (request.method().equals(HttpMethod.POST) || this != REDIRECT_TO_THE_INSTANCE_WHICH_STOPS)
				&& !(client.isGateway() ? OF_OTHERS : OF_GATEWAYS).contains(this)
				&& (request.hasBody() || !OF_BODIES.contains(this))
				&& (WITH_ANY_BODY.contains(client) || this != BODY_OF_THE_REQUEST_FAILS)
				&& !(isSlow() && (client.isOfTutorials() || request == RequestKind.PUT
						|| request == RequestKind.POST_WITHOUT_BODY))
				&& !(client.isOfTutorials() && OF_SPRING_BOOT.contains(this));
	}

	@Override
	public String toString() {
		return name().replace('_', ' ').toLowerCase(Locale.ROOT);
	}

	/** What the first instance does when it has read a request. */
	@FunctionalInterface
	interface Script {

		void run(FailedRequest failed, HttpMessage request, ScriptedPeer.Answer answer) throws IOException;

	}

}
