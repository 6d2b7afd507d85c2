package io.roster.advicetests;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

import org.springframework.context.ApplicationContext;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;

import static org.awaitility.Awaitility.await;

/**
 * Calls one method of one application, as a signed-in user and on another thread. The
 * outcome of a call is the method's result, or the simple class name of its exception.
 */
record Caller(ApplicationContext application, Methods methods, ReturnType type, String role) {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static final Logger log = LoggerFactory.getLogger(Caller.class);

	static void waitUntil(Callable<Boolean> condition) {
		await().pollInterval(Duration.ofMillis(5)).atMost(BOUND).until(condition);
	}

	Caller withRole(String role) {
		return new Caller(this.application, this.methods, this.type, role);
	}

	<T> T bean(Class<T> beanType) {
		return this.application.getBean(beanType);
	}

	String call(String name, Mono<String> work) {
		return start(name, work).join();
	}

	CompletableFuture<String> start(String name, Mono<String> work) {
		return start(name, work, new CompletableFuture<>());
	}

	/**
	 * Starts a call, and waits until its work has begun. Unless the method is plain, also
	 * waits until it has returned, so that only its result represents the work.
	 */
	CompletableFuture<String> startWork(String name, PausedWork work) {
		int begunBefore = work.begun();
		CompletableFuture<Boolean> returned = new CompletableFuture<>();
		CompletableFuture<String> outcome = start(name, work.create(), returned);
		waitUntil(() -> outcome.isDone() || work.begun() > begunBefore);
		if (this.type != ReturnType.PLAIN) {
			waitUntil(returned::isDone);
		}
		return outcome;
	}

	private CompletableFuture<String> start(String name, Mono<String> work, CompletableFuture<Boolean> returned) {
		Authentication user = new TestingAuthenticationToken("ann", "", "ROLE_" + this.role);
		CompletableFuture<String> outcome = new CompletableFuture<>();
		new Thread(() -> {
			SecurityContextHolder.getContext().setAuthentication(user);
			Mono.defer(() -> this.type.call(this.methods, name, work))
				.contextWrite(ReactiveSecurityContextHolder.withAuthentication(user))
				.doOnError((failure) -> log.info("The {} call failed: {}", this.type, failure.toString()))
				.onErrorResume((failure) -> Mono.just(failure.getClass().getSimpleName()))
				.defaultIfEmpty("empty")
				.subscribe(outcome::complete);
			returned.complete(true);
		}, "caller").start();
		return outcome.orTimeout(BOUND.toSeconds(), TimeUnit.SECONDS);
	}

}
