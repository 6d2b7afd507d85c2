package io.roster.config.spring;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The beans of a bootstrap context that has an import. The application's import needs
 * them before the application has a context. This class is an initializer only because
 * Spring Cloud adds the initializers of a bootstrap context to the application.
 */
record BootstrapBeans(BeanFactory beans) implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	/**
	 * Returns the unique or primary bean of a type in the application's bootstrap
	 * context, or {@code null} if there is no such context or bean.
	 */
	static <T> @Nullable T find(SpringApplication application, Class<T> type) {
		for (ApplicationContextInitializer<?> initializer : application.getInitializers()) {
			if (initializer instanceof BootstrapBeans bootstrap) {
				return bootstrap.beans().getBeanProvider(type).getIfUnique();
			}
		}
		return null;
	}

	@Override
	public void initialize(ConfigurableApplicationContext context) {
	}

}
