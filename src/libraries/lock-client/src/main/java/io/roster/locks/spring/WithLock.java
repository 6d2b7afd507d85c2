package io.roster.locks.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.roster.locks.Mode;
import io.roster.locks.client.LockTimeoutException;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs a bean method while holding a lock from the lock service.
 *
 * <pre>
 * &#64;WithLock(value = "order-#{#id}", fenced = true)
 * &#64;Transactional
 * void pay(long id) { ... }
 * </pre>
 *
 * The client renews the lock until all of the work has completed: the method, its
 * transaction, the caller's transaction, and any returned {@code CompletableFuture},
 * {@code Mono} or {@code Flux}. A transaction whose lock has been lost does not commit.
 * Work outside of a transaction ends with a {@code LeaseLostException} instead, unless it
 * has seen the loss through its {@code HeldLock}. Methods that return a publisher and
 * suspending functions run on subscription, and do not block a thread while they wait for
 * the lock. Any other work in the result, such as a {@code Callable} or a
 * {@code CommandLineRunner}, would run without the lock, so the start fails: see
 * {@link #returnsUnlockedWork()}.
 * <p>
 * If the caller cancels, the lock lasts until the method's coroutine or future has ended.
 * A cancelled publisher does not report the end of its work, so its lock is released even
 * if an operator still runs. The same applies to a {@code Flow} that a suspending
 * function returns.
 * <p>
 * The lock is reentrant within a thread and within a subscription. Futures and publishers
 * that share the lock in this way run one after another. As with {@code @Transactional},
 * a call from within the same bean is not intercepted, so it acquires no lock. The start
 * fails unless the caller already has the same lock. The fencing token is available from
 * {@link CurrentLock}.
 * <p>
 * If the method is also {@code @Scheduled} with a cron expression or a fixed rate, each
 * occurrence is identified by its due time and claimed by one instance. The other
 * instances skip that occurrence. Each application has its own tasks, unless
 * {@code roster.locks.client.own-tasks} is {@code false}. Tasks of different applications
 * that use the same lock name take turns. An occurrence never starts after a later one
 * has fired or been claimed. Operators can run, pause and stop such a task.
 */
@Documented
@Reflective
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
public @interface WithLock {

	/**
	 * The name of the lock, which may contain <code>${property}</code> placeholders and
	 * <code>#{#argument}</code> expressions. The call is rejected if an expression
	 * evaluates to {@code null} or to empty text. If several names are given, either all
	 * of the locks are acquired or none.
	 * @return 1 to 16 name templates
	 */
	String[] value();

	/**
	 * The maximum time to wait for the lock, such as {@code 500ms}. Defaults to
	 * {@code roster.locks.client.wait}. A claimed occurrence of a {@code @Scheduled}
	 * method waits until the next one is due, without a thread, unless {@link #ifBusy()}
	 * is {@code FAIL}. Other calls of such a method do not wait by default. Every
	 * occurrence waits for a task of another application.
	 * @return a duration or a property placeholder
	 */
	String maxWait() default "";

	/**
	 * The action to take if the lock does not become free within {@link #maxWait()}.
	 * @return the action
	 */
	IfBusy ifBusy() default IfBusy.DEFAULT;

	/**
	 * The lock mode. Several holders with {@link Mode#SHARED} may run at the same time.
	 * @return the mode
	 */
	Mode mode() default Mode.EXCLUSIVE;

	/**
	 * Whether the database should reject the transaction of a holder that was paused and
	 * has lost its lock. The fencing token is checked in the method's JDBC or JPA
	 * transaction before the method runs. Requires {@code roster-fencing-guard} and its
	 * table, which {@code roster.locks.fencing.table} names. The check waits at most 10 s
	 * for the transaction of an earlier holder, and no longer than the timeout of its own
	 * transaction. With JTA, call {@code FencingGuard} in the method instead.
	 * @return whether to check the fencing token
	 */
	boolean fenced() default false;

	/**
	 * Declares that the database of a {@link #fenced()} method is settled before the
	 * call. With a {@code LazyConnectionDataSourceProxy} over a routing data source, the
	 * caller has chosen the tenant, or only read-only transactions are routed, to
	 * replicas. With JTA, the caller's transaction has already used, through Spring JDBC,
	 * each database in which the method writes. Roster cannot observe either, so such a
	 * call fails without this declaration.
	 * @return whether the method leaves the choice of the database to its caller
	 */
	boolean callerChoosesDatabase() default false;

	/**
	 * The minimum time to keep the lock after it is granted, even if the work completes
	 * earlier. There is no minimum by default. The value must not exceed
	 * {@code roster.locks.max-ttl}, which defaults to 24 h. For a scheduled task, a value
	 * that is no longer than the task's interval is shortened as needed to end before the
	 * next occurrence. A task releases its lock when it ends, and the time holds back
	 * only the application's scheduled methods with that lock name, unless applications
	 * share their tasks. A run that an operator has requested ignores it.
	 * @return a duration or a property placeholder
	 */
	String keepAtLeast() default "";

	/**
	 * The longest time to hold the lock after it is granted, such as {@code 30m}. There
	 * is no limit by default. After it, the lock is lost, and passes on as soon as
	 * {@link #keepAtLeast()} permits. The method is not interrupted, but its transaction
	 * does not commit. If the caller already holds the lock, the time counts from the
	 * start of this call to its end, and the caller loses the lock, too.
	 * @return a duration or a property placeholder
	 */
	String maxHold() default "";

	/**
	 * Whether the result is meant to do its work without the lock, as an endless stream
	 * of events does. The lock does not last for a result such as a {@code Callable}, a
	 * {@code DeferredResult} or a {@code ResponseEntity<Flux>}, so such a return type
	 * fails the start by default. If only the returned value shows the work, the call
	 * fails.
	 * @return whether the returned work needs no lock
	 */
	boolean returnsUnlockedWork() default false;

	/**
	 * Whether the method may overwrite a row with a detached JPA entity that it receives,
	 * such as one that holds the values of a form. By default, the call fails if the
	 * method changes and merges such an entity, the entity has no {@code @Version}, and
	 * the values that it arrived with differ from its row. An entity of a suspended
	 * transaction counts as detached.
	 * @return whether a received entity may replace newer values in its row
	 */
	boolean overwritesEntities() default false;

	/**
	 * The action to take when the lock is not free.
	 */
	enum IfBusy {

		/** {@link #SKIP} if the scheduler calls the method, otherwise {@link #FAIL}. */
		DEFAULT,

		/** The call fails with a {@link LockTimeoutException}. */
		FAIL,

		/**
		 * The method is not invoked. Depending on the return type, the call returns
		 * {@code null}, an empty {@code Optional}, an empty publisher, or a future
		 * completed with {@code null}.
		 */
		SKIP

	}

}
