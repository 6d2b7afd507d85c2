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
 * Runs a method of a bean under a lock of the lock service.
 *
 * <pre>
 * &#64;WithLock(value = "order-#{#id}", fenced = true)
 * &#64;Transactional
 * void pay(long id) { ... }
 * </pre>
 *
 * The client renews the lock until the work has ended: the method, its transaction, the
 * caller's transaction, and a returned {@code CompletableFuture}, {@code Mono} or
 * {@code Flux}. A transaction whose lock was lost does not commit. A method that returns
 * a publisher, and a suspending function, run at the subscription, and no thread waits
 * for their lock.
 * <p>
 * The lock is reentrant in one thread, and in one subscription. Futures and publishers
 * that share it in this way run one after another. As with {@code @Transactional}, a call
 * from the same bean takes no lock. {@link CurrentLock} has the fencing token.
 * <p>
 * With {@code @Scheduled} and a cron or a fixed rate, one instance claims each occurrence
 * by its due time. The other instances skip this occurrence.
 */
@Documented
@Reflective
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
public @interface WithLock {

	/**
	 * The name of the lock, with <code>${properties}</code> and
	 * <code>#{#arguments}</code>. A part that is null or empty is refused. Several locks
	 * are taken at once, all or none.
	 * @return 1 to 16 templates
	 */
	String[] value();

	/**
	 * The longest wait for the lock, such as {@code 500ms}. By default
	 * {@code roster.locks.client.wait}, and no wait with {@code @Scheduled}.
	 * @return a duration or a property
	 */
	String maxWait() default "";

	/**
	 * What happens if the lock is not free within the wait.
	 * @return the reaction
	 */
	IfBusy ifBusy() default IfBusy.DEFAULT;

	/**
	 * Whether other holders with {@link Mode#SHARED} may run at the same time.
	 * @return the mode
	 */
	Mode mode() default Mode.EXCLUSIVE;

	/**
	 * Whether the database rejects the transaction of a holder that was paused and has
	 * lost its lock. The token is checked before the method runs, in its JDBC or JPA
	 * transaction. Needs {@code roster-fencing-guard} and its table.
	 * @return whether to check the fencing token
	 */
	boolean fenced() default false;

	/**
	 * How long others are kept out after the grant, even if the work ends earlier. By
	 * default not at all, and at most {@code roster.locks.max-ttl}, which is 24 h. If the
	 * time is no longer than the interval of a task, it ends before the next occurrence.
	 * @return a duration or a property
	 */
	String keepAtLeast() default "";

	/** What happens if the lock is not free. */
	enum IfBusy {

		/** {@link #SKIP} if the scheduler calls the method, otherwise {@link #FAIL}. */
		DEFAULT,

		/** The call fails with a {@link LockTimeoutException}. */
		FAIL,

		/**
		 * The method does not run. The result is {@code null}, or an empty
		 * {@code Optional} or publisher, or a future of {@code null}.
		 */
		SKIP

	}

}
