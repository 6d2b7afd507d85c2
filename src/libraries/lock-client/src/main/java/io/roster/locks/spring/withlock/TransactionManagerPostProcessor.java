package io.roster.locks.spring.withlock;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Lets each transaction manager report the begin and the commit of its transactions, once
 * the application has a {@code @WithLock} method.
 */
public final class TransactionManagerPostProcessor implements BeanPostProcessor {

	private final WithLockUsage usage;

	public TransactionManagerPostProcessor(WithLockUsage usage) {
		this.usage = usage;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof AbstractPlatformTransactionManager manager) {
			// The action may stay pending for longer than a scoped manager lives.
			WeakReference<AbstractPlatformTransactionManager> reference = new WeakReference<>(manager);
			this.usage.whenFound(() -> addListener(reference.get()));
		}
		return bean;
	}

	/** Copies the listeners, because running transactions may iterate over them. */
	private static void addListener(@Nullable AbstractPlatformTransactionManager manager) {
		if (manager != null) {
			List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
			listeners.add(new Events());
			manager.setTransactionExecutionListeners(listeners);
		}
	}

	/** No bean, because Spring Boot would add it to reactive managers too. */
	private static final class Events implements TransactionExecutionListener {

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
			if (failure == null && transaction.isNewTransaction() && TransactionHolds.isInTransaction()) {
				OpenTransaction.current().begin(transaction.isReadOnly());
			}
		}

		/** Comes after all synchronizations, which may take long or take locks. */
		@Override
		public void beforeCommit(TransactionExecution transaction) {
			if (transaction.isNewTransaction() && TransactionHolds.isInTransaction()) {
				OpenTransaction.current().beforeCommit(transaction.isReadOnly());
			}
		}

	}

}
