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
 * A {@link BeanPostProcessor} that makes each transaction manager report the start and
 * the commit of its transactions to {@link OpenTransaction}. The listener is added only
 * once the application is known to have a {@code @WithLock} method.
 */
public final class TransactionManagerPostProcessor implements BeanPostProcessor {

	private final WithLockUsage usage;

	public TransactionManagerPostProcessor(WithLockUsage usage) {
		this.usage = usage;
	}

	@Override
	public Object postProcessBeforeInitialization(Object bean, String name) {
		if (bean instanceof AbstractPlatformTransactionManager manager) {
			// Use a weak reference, because the pending action may outlive a scoped
			// manager.
			WeakReference<AbstractPlatformTransactionManager> reference = new WeakReference<>(manager);
			this.usage.whenFound(() -> addListener(reference.get()));
		}
		return bean;
	}

	/**
	 * The list of listeners is copied, because running transactions may be iterating over
	 * it.
	 */
	private static void addListener(@Nullable AbstractPlatformTransactionManager manager) {
		if (manager != null) {
			List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
			listeners.add(new OpenTransactionListener());
			manager.setTransactionExecutionListeners(listeners);
		}
	}

	/**
	 * A listener that forwards the start and the commit of each new transaction to its
	 * {@link OpenTransaction}. The listener is not a bean, because Spring Boot would then
	 * add it to reactive transaction managers too.
	 */
	private static final class OpenTransactionListener implements TransactionExecutionListener {

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
			if (failure == null && transaction.isNewTransaction() && TransactionHolds.isInTransaction()) {
				OpenTransaction.current().recordStart(TransactionTraits.of(transaction));
			}
		}

		/**
		 * Verifies once more that the locks of a new transaction are still held, and
		 * otherwise prevents the commit. Ignores nested and participating transactions.
		 * This callback runs after all synchronizations, which may be slow or may acquire
		 * further locks.
		 */
		@Override
		public void beforeCommit(TransactionExecution transaction) {
			if (transaction.isNewTransaction() && TransactionHolds.isInTransaction()) {
				OpenTransaction.current().beforeCommit(transaction.isReadOnly());
			}
		}

	}

}
