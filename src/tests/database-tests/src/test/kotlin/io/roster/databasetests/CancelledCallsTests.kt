package io.roster.databasetests

import io.roster.locks.client.HeldLock
import io.roster.locks.client.LockClient
import io.roster.locks.spring.WithLock
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOn
import kotlinx.coroutines.flow.single
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.ReactorContext
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.assertj.core.api.Assertions.assertThat
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.Timeout
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.autoconfigure.EnableAutoConfiguration
import org.springframework.boot.test.context.SpringBootTest
import org.springframework.context.annotation.Configuration
import org.springframework.context.annotation.Import
import org.springframework.test.annotation.DirtiesContext
import reactor.core.publisher.Flux
import reactor.core.publisher.Mono
import java.time.Duration
import java.util.UUID
import java.util.concurrent.CompletableFuture

/** The caller of a locked method cancels while the work runs. */
@SpringBootTest(
	classes = [CancelledCallsTests.Application::class],
	properties = ["roster.test.embedded=true", "roster.locks.client.wait=30s"],
)
@DirtiesContext
@Timeout(60)
class CancelledCallsTests @Autowired constructor(private val methods: Methods, private val locks: LockClient) {

	private val name = UUID.randomUUID().toString()

	private val begun = CompletableFuture<Unit>()

	private val mayEnd = CompletableFuture<Unit>()

	@Test
	fun unconfinedCoroutineKeepsTheLock() = assertLockOutlastsCaller {
		withContext(Dispatchers.Unconfined) { methods.suspending(name) { blockInIo() } }
	}

	@Test
	fun coroutineIsCancelledAndKeepsTheLockForItsCleanup() = assertLockOutlastsCaller {
		methods.suspending(name) {
			try {
				begun.complete(Unit)
				awaitCancellation()
			} finally {
				withContext(NonCancellable) { mayEnd.await() }
			}
		}
	}

	@Test
	fun coroutineThatBlocksBehindAnotherProxyKeepsTheLock() = assertLockOutlastsCaller {
		methods.suspending(name) { methods.unlocked { blockInIo() } }
	}

	@Test
	fun coroutineThatBlocksUnderASecondLockKeepsTheFirst() = assertLockOutlastsCaller {
		methods.suspending(name) { methods.suspending("second-$name") { blockInIo() } }
	}

	@Test
	fun detachedCoroutineDoesNotKeepTheLock() {
		val background = Job()
		assertLockOutlastsCaller {
			methods.suspending(name) {
				CoroutineScope(currentCoroutineContext() + background).launch {
					begun.complete(Unit)
					awaitCancellation()
				}
				withContext(NonCancellable) { mayEnd.await() }
			}
		}
		assertThat(background.children.single().isActive).isTrue()
		background.cancel()
	}

	@Test
	fun flowThatBlocksKeepsTheLock() = assertLockOutlastsCaller {
		methods.flowing(name, flow { emit(block()) }.flowOn(Dispatchers.IO)).collect()
	}

	@Test
	fun observedFlowFindsTheLockInReactorsContext() = runBlocking {
		val work = flow {
			val lock = currentCoroutineContext()[ReactorContext]!!.context.get(HeldLock::class.java)
			assertThat(lock.lock()).isEqualTo(name)
			emit(Unit)
		}
		methods.flowing(name, work).single()
	}

	@Test
	fun deferredKeepsTheLock() = assertLockOutlastsCaller {
		val result = methods.deferred(name) { block() }
		try {
			result.await()
		} finally {
			result.cancel()
		}
	}

	@Test
	fun methodThatHasNotReturnedItsPublisherKeepsTheLock() {
		// The method runs on the thread that delivers the grant.
		val subscription = locks.acquire(name).use { methods.flux(name) { Flux.just(block()) }.subscribe() }
		begun.get()
		subscription.dispose()
		assertLockLastsUntilWorkEnds()
	}

	@Test
	fun cachedMonoKeepsTheLock() = assertLockOutlastsCaller {
		methods.mono(name) { Mono.fromFuture(mayEnd).doOnSubscribe { begun.complete(Unit) } }.cache().awaitSingle()
	}

	@Test
	fun endlessPublisherIsCancelledAndReleasesTheLock() {
		val cancelled = CompletableFuture<Unit>()
		val endless = Flux.never<Unit>().doOnRequest { begun.complete(Unit) }.doOnCancel { cancelled.complete(Unit) }
		val subscription = methods.flux(name) { endless }.subscribe()
		begun.get()
		subscription.dispose()
		assertThat(cancelled).succeedsWithin(BOUND)
		assertThat(isFreeWithin(BOUND)).isTrue()
	}

	@Test
	fun subscriberThatTakesOneElementCanWaitForTheSameLock() {
		val isFree = methods.flux(name) { Flux.just(Unit, Unit) }.next().map { isFreeWithin(BOUND) }
		assertThat(isFree.block()).isTrue()
	}

	private fun assertLockOutlastsCaller(call: suspend () -> Unit) {
		val caller = CoroutineScope(Dispatchers.IO).launch { call() }
		begun.get()
		runBlocking { caller.cancelAndJoin() }
		assertLockLastsUntilWorkEnds()
	}

	private fun assertLockLastsUntilWorkEnds() {
		val wasFree = isFreeWithin(Duration.ofMillis(200))
		mayEnd.complete(Unit)
		assertThat(wasFree).describedAs("free during the work").isFalse()
		assertThat(isFreeWithin(BOUND)).describedAs("free after the work").isTrue()
	}

	private fun isFreeWithin(wait: Duration) = locks.tryAcquire(name, wait).map { it.close() }.isPresent

	private suspend fun blockInIo() = withContext(Dispatchers.IO) { block() }

	private fun block() {
		begun.complete(Unit)
		mayEnd.join()
	}

	@EnableAutoConfiguration(excludeName = ["org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration"])
	@Configuration(proxyBeanMethods = false)
	@Import(Methods::class)
	class Application

	open class Methods {

		@WithLock("#{#name}")
		open suspend fun suspending(name: String, work: suspend () -> Unit) = work()

		open suspend fun unlocked(work: suspend () -> Unit) = work()

		@WithLock("#{#name}")
		open fun flowing(name: String, work: Flow<Unit>): Flow<Unit> = work

		@WithLock("#{#name}")
		open fun deferred(name: String, work: () -> Unit): Deferred<Unit> = CoroutineScope(Dispatchers.IO).async { work() }

		@WithLock("#{#name}")
		open fun mono(name: String, work: () -> Mono<Unit>): Mono<Unit> = work()

		@WithLock("#{#name}")
		open fun flux(name: String, work: () -> Flux<Unit>): Flux<Unit> = work()

	}

	private companion object {

		val BOUND: Duration = Duration.ofSeconds(30)

	}

}
