package io.roster.advicetests

import io.micrometer.core.annotation.Counted
import io.micrometer.observation.annotation.Observed
import io.roster.locks.spring.WithLock
import jakarta.validation.constraints.Size
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.reactor.mono
import org.springframework.cache.annotation.Cacheable
import org.springframework.resilience.annotation.ConcurrencyLimit
import org.springframework.resilience.annotation.ConcurrencyLimit.ThrottlePolicy.REJECT
import org.springframework.resilience.annotation.Retryable
import org.springframework.scheduling.annotation.Async
import org.springframework.security.access.prepost.PreAuthorize
import org.springframework.transaction.annotation.Transactional
import org.springframework.validation.annotation.Validated
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import java.util.concurrent.CompletableFuture

const val MAX_NAME_LENGTH = 40

private const val NAME = "#{#name}"

/**
 * A method for each return type, which runs the given work under the named lock. Each
 * implementation adds one kind of advice. Only [ValidatedMethods] checks the constraints.
 */
interface Methods {

	fun plain(@Size(max = MAX_NAME_LENGTH) name: String, work: Mono<String>): String?

	fun future(@Size(max = MAX_NAME_LENGTH) name: String, work: Mono<String>): CompletableFuture<out String?>

	fun mono(@Size(max = MAX_NAME_LENGTH) name: String, work: Mono<String>): Mono<String>

	fun flux(@Size(max = MAX_NAME_LENGTH) name: String, work: Mono<String>): Flux<String>

	suspend fun suspending(@Size(max = MAX_NAME_LENGTH) name: String, work: Mono<String>): String

}

/** Calls the suspending function for the tests in Java. */
fun callSuspending(methods: Methods, name: String, work: Mono<String>): Mono<String> =
	mono(Dispatchers.Unconfined) { methods.suspending(name, work) }

private fun Mono<String>.toTwoElements(): Flux<String> = flatMapMany { Flux.just(it.take(1), it.drop(1)) }

@Target(AnnotationTarget.FUNCTION)
annotation class Announced

@Target(AnnotationTarget.FUNCTION)
annotation class Audited(val value: String)

open class BeforeMethods : Methods {

	@WithLock(NAME) @Announced
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @Announced
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @Announced
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @Announced
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @Announced
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class AroundMethods : Methods {

	@WithLock(NAME) @Audited("orders")
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @Audited("orders")
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @Audited("orders")
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @Audited("orders")
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @Audited("orders")
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class TransactionalMethods : Methods {

	@WithLock(NAME) @Transactional("jdbc")
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @Transactional("jdbc")
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @Transactional("r2dbc")
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @Transactional("r2dbc")
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @Transactional("r2dbc")
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class AsyncMethods : Methods {

	@WithLock(NAME) @Async
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @Async
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @Async
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @Async
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @Async
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class RetryableMethods : Methods {

	@WithLock(NAME) @Retryable(delay = 1)
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @Retryable(delay = 1)
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @Retryable(delay = 1)
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @Retryable(delay = 1)
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @Retryable(delay = 1)
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class LimitedMethods : Methods {

	@WithLock(NAME) @ConcurrencyLimit(limit = 2, policy = REJECT)
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @ConcurrencyLimit(limit = 2, policy = REJECT)
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @ConcurrencyLimit(limit = 2, policy = REJECT)
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @ConcurrencyLimit(limit = 2, policy = REJECT)
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @ConcurrencyLimit(limit = 2, policy = REJECT)
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class CacheableMethods : Methods {

	@WithLock(NAME) @Cacheable("results")
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @Cacheable("results")
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @Cacheable("results")
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @Cacheable("results")
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @Cacheable("results")
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class ObservedMethods : Methods {

	@WithLock(NAME) @Observed(name = "observed")
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @Observed(name = "observed")
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @Observed(name = "observed")
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @Observed(name = "observed")
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @Observed(name = "observed")
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class CountedMethods : Methods {

	@WithLock(NAME) @Counted("counted")
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @Counted("counted")
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @Counted("counted")
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @Counted("counted")
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @Counted("counted")
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

open class AuthorizedMethods : Methods {

	@WithLock(NAME) @PreAuthorize("hasRole('CLERK')")
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME) @PreAuthorize("hasRole('CLERK')")
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME) @PreAuthorize("hasRole('CLERK')")
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME) @PreAuthorize("hasRole('CLERK')")
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME) @PreAuthorize("hasRole('CLERK')")
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}

@Validated
open class ValidatedMethods : Methods {

	@WithLock(NAME)
	override fun plain(name: String, work: Mono<String>) = work.block()

	@WithLock(NAME)
	override fun future(name: String, work: Mono<String>) = work.toFuture()

	@WithLock(NAME)
	override fun mono(name: String, work: Mono<String>) = work

	@WithLock(NAME)
	override fun flux(name: String, work: Mono<String>) = work.toTwoElements()

	@WithLock(NAME)
	override suspend fun suspending(name: String, work: Mono<String>): String = work.awaitSingle()

}
