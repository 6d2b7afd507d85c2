package io.roster.locks.spring;

import org.junit.jupiter.api.Test;

import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.javapoet.ClassName;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

class WithLockAotProcessorTests {

	@Test
	void onlyTheArgumentsOfLockedMethodsAreRegistered() {
		RuntimeHints hints = process(Orders.class);
		assertThat(reflection().onMethodInvocation(Orders.class, "ship")).accepts(hints);
		assertThat(reflection().onMethodInvocation(Order.class, "key")).accepts(hints);
		assertThat(reflection().onMethodInvocation(Customer.class, "id")).accepts(hints);
		assertThat(reflection().onFieldAccess(Order.class, "customer")).accepts(hints);
		assertThat(reflection().onType(Query.class)).rejects(hints);
	}

	private static RuntimeHints process(Class<?> beanClass) {
		DefaultGenerationContext generation = new DefaultGenerationContext(
				new ClassNameGenerator(ClassName.get(beanClass)), new InMemoryGeneratedFiles());
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			context.registerBean(beanClass);
			new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
		}
		return generation.getRuntimeHints();
	}

	static class Orders {

		@WithLock({ "customer-#{#order.customer.id}", "#{#order.key()}" })
		public void ship(Order order, int parcels, byte[] label) {
		}

		public void search(Query query) {
		}

	}

	record Order(long number, Customer customer) {

		public String key() {
			return "order-" + this.number;
		}

	}

	record Customer(String id) {
	}

	record Query(String text) {
	}

}
