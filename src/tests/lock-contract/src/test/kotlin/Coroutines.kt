package io.roster.lockcontract

import io.roster.locks.client.HeldLock
import io.roster.locks.spring.WithLock
import java.util.function.Consumer
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.reactor.ReactorContext
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.withContext
import reactor.core.publisher.Mono

/** The forms of a [WithLock] method in Kotlin. Their work blocks, so it outlasts a cancellation. */
open class Coroutines {

	@WithLock("\${lock}")
	open suspend fun suspending(work: Consumer<HeldLock>) = block(work)

	@WithLock("\${lock}")
	open fun flowing(work: Consumer<HeldLock>): Flow<Unit> = flow { emit(block(work)) }

}

private suspend fun block(work: Consumer<HeldLock>) = withContext(Dispatchers.IO) {
	work.accept(coroutineContext[ReactorContext]!!.context.get(HeldLock::class.java))
}

fun callSuspending(bean: Coroutines, work: Consumer<HeldLock>): Mono<Unit> = mono { bean.suspending(work) }

fun collectFlow(bean: Coroutines, work: Consumer<HeldLock>): Mono<Unit> = mono { bean.flowing(work).collect() }
