package io.roster.databasetests

import io.roster.locks.client.HeldLock
import io.roster.locks.spring.CurrentLock
import io.roster.locks.spring.WithLock
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.reactor.ReactorContext
import kotlinx.coroutines.reactor.asFlux
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.reactor.mono
import reactor.core.publisher.Mono

/** Locked methods as Kotlin has them. */
open class Coroutines {

	@WithLock("counter-#{#id}")
	open suspend fun suspending(id: String, work: (HeldLock) -> Mono<Long>): Long =
		work(currentCoroutineContext()[ReactorContext]!!.context.get(HeldLock::class.java)).awaitSingle()

	@WithLock("counter-#{#id}")
	open fun flowing(id: String, work: (HeldLock) -> Mono<Long>): Flow<Long> {
		val lock = CurrentLock.get()
		return flow { emit(work(lock).awaitSingle()) }
	}

}

/** Calls them for the tests in Java. */
object Calls {

	@JvmStatic
	fun suspending(bean: Coroutines, id: String, work: (HeldLock) -> Mono<Long>): Mono<Long> =
		mono { bean.suspending(id, work) }

	@JvmStatic
	fun flowing(bean: Coroutines, id: String, work: (HeldLock) -> Mono<Long>): Mono<Long> =
		bean.flowing(id, work).asFlux().single()

}
