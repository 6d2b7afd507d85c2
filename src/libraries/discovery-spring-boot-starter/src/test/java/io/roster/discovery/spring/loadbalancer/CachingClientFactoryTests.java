package io.roster.discovery.spring.loadbalancer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClientsProperties;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

class CachingClientFactoryTests {

	private final CountingBeanFactory beans = new CountingBeanFactory();

	private final GenericApplicationContext application = new GenericApplicationContext(this.beans);

	private final CachingClientFactory factory = new CachingClientFactory(new LoadBalancerClientsProperties()) {

		@Override
		public void registerBeans(String service, GenericApplicationContext context) {
			context.registerBean(service, Lifecycle.class, Lifecycle::new);
		}

	};

	CachingClientFactoryTests() {
		this.factory.setApplicationContext(this.application);
	}

	@AfterEach
	void close() {
		this.factory.destroy();
		this.application.close();
	}

	@Test
	void singletonsAreLookedUpOnceForEachService() {
		this.application.registerBean("shared", Lifecycle.class, Lifecycle::new);
		this.application.refresh();
		for (int call = 0; call < 3; call++) {
			assertThat(lifecycles("bikes")).containsOnlyKeys("bikes", "shared");
			assertThat(lifecycles("trips")).containsOnlyKeys("trips", "shared");
		}
		assertThat(this.beans.lookups).isEqualTo(2);
	}

	@Test
	void aCallerMayChangeTheReturnedMap() {
		this.application.refresh();
		for (int call = 0; call < 3; call++) {
			assertThat(lifecycles("bikes").remove("bikes")).isNotNull();
		}
	}

	@Test
	void singletonsThatAreAddedReplacedOrRemovedLaterAreNoticed() {
		this.application.refresh();
		assertThat(lifecycles("bikes")).containsOnlyKeys("bikes");
		this.beans.registerSingleton("late", new Lifecycle());
		assertThat(lifecycles("bikes")).containsOnlyKeys("bikes", "late");
		Lifecycle replacement = new Lifecycle();
		this.beans.destroySingleton("late");
		this.beans.registerSingleton("late", replacement);
		assertThat(lifecycles("bikes").get("late")).isSameAs(replacement);
		this.beans.destroySingleton("late");
		assertThat(lifecycles("bikes")).containsOnlyKeys("bikes");
	}

	@Test
	void aPrototypeIsCreatedForEachLookup() {
		this.application.registerBean("each", Lifecycle.class, Lifecycle::new, (bean) -> bean.setScope("prototype"));
		this.application.refresh();
		Object first = lifecycles("bikes").get("each");
		assertThat(lifecycles("bikes").get("each")).isNotNull().isNotSameAs(first);
	}

	@Test
	void aRefreshReplacesABeanOfTheRefreshScope() {
		this.application.registerBean(RefreshScope.class);
		this.application.registerBean("scoped", Lifecycle.class, Lifecycle::new, (bean) -> bean.setScope("refresh"));
		this.application.refresh();
		Object before = lifecycles("bikes").get("scoped");
		this.application.getBean(RefreshScope.class).refreshAll();
		assertThat(lifecycles("bikes").get("scoped")).isNotNull().isNotSameAs(before);
	}

	@Test
	void theBeansOfAClosedContextAreNotReturned() {
		this.application.refresh();
		Object before = lifecycles("bikes").get("bikes");
		this.factory.destroy();
		assertThat(lifecycles("bikes").get("bikes")).isNotNull().isNotSameAs(before);
	}

	@Test
	void aBeanThatCallsTheServiceDuringItsCreationIsFoundAfterwards() {
		List<String> duringCreation = new ArrayList<>();
		this.application.registerBean("calling", Lifecycle.class, () -> {
			duringCreation.addAll(lifecycles("bikes").keySet());
			return new Lifecycle();
		});
		this.application.refresh();
		assertThat(duringCreation).containsExactly("bikes");
		assertThat(lifecycles("bikes")).containsOnlyKeys("bikes", "calling");
	}

	private Map<String, Object> lifecycles(String service) {
		@SuppressWarnings("unchecked") // the tests only read and remove entries
		Class<Object> type = (Class<Object>) (Class<?>) LoadBalancerLifecycle.class;
		return this.factory.getInstances(service, type);
	}

	@SuppressWarnings("serial")
	private static final class CountingBeanFactory extends DefaultListableBeanFactory {

		private int lookups;

		@Override
		public <T> Map<String, T> getBeansOfType(@Nullable Class<T> type) {
			if (type == LoadBalancerLifecycle.class) {
				this.lookups++;
			}
			return super.getBeansOfType(type);
		}

	}

	private static final class Lifecycle implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

		@Override
		public void onStart(Request<Object> request) {
		}

		@Override
		public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
		}

		@Override
		public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
		}

	}

}
