package io.roster.locks.spring;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** A start that fails for another reason gets no further error from the lock client. */
@Tag("slow")
class FailedStartTests {

	@Test
	void aChildContextClosesWithoutAnError() {
		CompletableFuture<Boolean> published = new CompletableFuture<>();
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(LockClientAutoConfiguration.class, WithLockAutoConfiguration.class))
			.withBean(ChildOwner.class, published)
			.withBean("broken", String.class, () -> {
				throw new IllegalStateException("the real cause");
			})
			.run((context) -> assertThat(context).getFailure().hasRootCauseMessage("the real cause"));
		assertThat(published).isCompletedWithValue(true);
	}

	/** Closes a child context during the destruction of its parent, as Feign does. */
	static class ChildOwner implements DisposableBean, ApplicationContextAware {

		private final GenericApplicationContext child = new GenericApplicationContext();

		private final CompletableFuture<Boolean> published;

		ChildOwner(CompletableFuture<Boolean> published) {
			this.published = published;
		}

		@Override
		public void setApplicationContext(ApplicationContext parent) {
			this.child.setParent(parent);
			this.child.refresh();
		}

		@Override
		public void destroy() {
			try (this.child) {
				// Unlike close(), this call throws the failure of a listener.
				this.child.publishEvent(new ContextClosedEvent(this.child));
				this.published.complete(true);
			}
		}

	}

}
