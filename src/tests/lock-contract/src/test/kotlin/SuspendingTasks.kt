package io.roster.lockcontract

import io.roster.locks.spring.WithLock
import kotlinx.coroutines.delay
import org.springframework.scheduling.annotation.EnableScheduling
import org.springframework.scheduling.annotation.Scheduled

/** Tasks that run once, and end after a suspension. */
@EnableScheduling
open class SuspendingTasks {

	@Scheduled(initialDelay = 0)
	@WithLock("\${lock}-succeeds")
	open suspend fun succeeds() {
		delay(1)
	}

	@Scheduled(initialDelay = 0)
	@WithLock("\${lock}-fails")
	open suspend fun fails() {
		delay(1)
		throw ArithmeticException()
	}

}
