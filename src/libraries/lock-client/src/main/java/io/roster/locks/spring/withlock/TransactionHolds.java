package io.roster.locks.spring.withlock;

import java.util.Map;

import io.roster.locks.spring.persistence.LoadedEntities;
import io.roster.locks.spring.persistence.MyBatisCaches;
import io.roster.locks.spring.withlock.method.LockedMethod;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * An interceptor that retains the locks of a call until the transaction in which the call
 * runs has completed. As the innermost advice, it sees both the method's own transaction
 * and the caller's.
 */
final class TransactionHolds implements MethodInterceptor {

	static final boolean HAS_TRANSACTIONS = LockedMethod
		.isClassPresent("org.springframework.transaction.support.TransactionSynchronizationManager");

	static final boolean HAS_JDBC = LockedMethod.isClassPresent("org.springframework.jdbc.datasource.ConnectionHolder");

	private static final boolean HAS_HIBERNATE = LockedMethod.isClassPresent("org.hibernate.Session")
			&& LockedMethod.isClassPresent("org.springframework.orm.jpa.EntityManagerHolder");

	private static final boolean HAS_MYBATIS = HAS_TRANSACTIONS
			&& LockedMethod.isClassPresent("org.mybatis.spring.SqlSessionHolder");

	private final boolean checksEntities;

	private final BeanFactory beans;

	TransactionHolds(boolean checksEntities, BeanFactory beans) {
		this.checksEntities = checksEntities;
		this.beans = beans;
	}

	/**
	 * Returns whether the current thread has an actual transaction with active
	 * synchronization. Returns {@code false} if Spring's transaction support is absent.
	 */
	static boolean isInTransaction() {
		return HAS_TRANSACTIONS && TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive();
	}

	/**
	 * Returns the locks that the transactions of the current thread retain, by name.
	 */
	static Map<String, CallQueue> getRetainedLocks() {
		if (!HAS_TRANSACTIONS) {
			return Map.of();
		}
		return OpenTransaction.getRetainedLocks();
	}

	/**
	 * Makes the open transactions retain the current call's locks, and then invokes the
	 * method. For a reactive method, this happens on subscription. For any other method,
	 * also checks the fencing tokens if requested, clears the MyBatis caches after a new
	 * grant, and checks Hibernate entities that were loaded before the lock, which may
	 * refresh them.
	 * @throws IllegalStateException if the method is fenced and there is no transaction,
	 * or if the snapshot of a transaction may be older than the lock
	 */
	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		if (LockedMethod.isReactive(invocation.getMethod())) {
			return ReactiveCalls.invokeInTransaction((ProxyMethodInvocation) invocation);
		}
		LockedCall call = LockedCall.current();
		if (call.method.isFenced() && !isInTransaction()) {
			throw new IllegalStateException(call.method
					+ " is fenced, and runs in no transaction. Add @Transactional to it or its caller; for a repository, to its caller");
		}
		if (HAS_TRANSACTIONS) {
			OpenTransaction.enlistCall(call);
			call.run.watchTransaction();
		}
		boolean hasNewLock = call.grantNumber() > 0;
		if (HAS_MYBATIS && hasNewLock) {
			MyBatisCaches.clear();
		}
		Object result = (HAS_HIBERNATE && this.checksEntities)
				? LoadedEntities.invokeWithChecks(invocation, call.method, call.method.overwritesEntities(), this.beans,
						hasNewLock, OpenTransaction.isOpenAround(call), OpenTransaction.getResources())
				: invocation.proceed();
		call.method.returnedWork().checkResult(result);
		return result;
	}

}
