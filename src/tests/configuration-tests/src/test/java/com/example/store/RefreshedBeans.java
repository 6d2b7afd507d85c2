package com.example.store;

import java.util.function.Supplier;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * One refresh-scoped bean of each form. Each bean supplies the value that it has read.
 */
@Configuration(proxyBeanMethods = false)
public class RefreshedBeans {

	@Bean
	@RefreshScope
	@ConfigurationProperties("refreshed.method")
	Limit boundMethod() {
		return new Limit();
	}

	@Bean
	@RefreshScope(proxyMode = ScopedProxyMode.INTERFACES)
	Supplier<Integer> methodParameter(@Value("${refreshed.parameter}") int limit) {
		return () -> limit;
	}

	@Bean
	@RefreshScope
	Supplier<String> environmentReader(Environment environment) {
		String limit = environment.getRequiredProperty("refreshed.environment");
		return () -> limit;
	}

	@Bean
	@RefreshScope
	Supplier<String> propertiesReader(StoreProperties properties) {
		String motto = properties.getTexts().getOrDefault("motto", "");
		return () -> motto;
	}

	public static class Limit implements Supplier<Integer> {

		private int limit;

		public int getLimit() {
			return this.limit;
		}

		public void setLimit(int limit) {
			this.limit = limit;
		}

		@Override
		public Integer get() {
			return this.limit;
		}

	}

	@Component("boundComponent")
	@RefreshScope
	@ConfigurationProperties("refreshed.component")
	public static class BoundComponent extends Limit {

	}

	@Configuration("boundConfiguration")
	@RefreshScope
	@ConfigurationProperties("refreshed.configuration")
	public static class BoundConfiguration extends Limit {

	}

	/** Registered by {@code @EnableConfigurationProperties}. */
	@RefreshScope
	@ConfigurationProperties("refreshed.enabled")
	public static class Enabled extends Limit {

	}

	@Component("constructorParameter")
	@RefreshScope
	public static class ConstructorParameter extends Limit {

		ConstructorParameter(@Value("#{2 * ${refreshed.constructor}}") int limit) {
			setLimit(limit);
		}

	}

	@RestController
	@RefreshScope
	public static class LimitController {

		@Value("${refreshed.field}")
		private String limit = "";

		@GetMapping("/limit")
		public String limit() {
			return this.limit;
		}

	}

}
