package io.roster.discovery.spring.loadbalancer;

import java.lang.reflect.Method;
import java.util.Arrays;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpComponentsClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.autoconfigure.ClientHttpRequestFactoryBuilderCustomizer;
import org.springframework.boot.http.client.autoconfigure.reactive.ClientHttpConnectorBuilderCustomizer;
import org.springframework.boot.http.client.reactive.ClientHttpConnectorBuilder;
import org.springframework.boot.http.client.reactive.ReactorClientHttpConnectorBuilder;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.reactive.ClientHttpConnector;

/**
 * Lets the HTTP clients that Spring Boot builds send load-balanced requests by an
 * {@link InstanceRequestFactory} or an {@link InstanceConnector}. A builder that the
 * application defines stays what it is. A builder that it customizes may follow other
 * redirects than Spring Boot's settings say, so Roster follows none for it. Reactor Netty
 * and Apache's blocking client are only observed: they say themselves when they follow a
 * redirect.
 * <p>
 * Spring looks at all methods of a bean, which therefore name no class of a library.
 */
record HttpClientReplacement(ConfigurableListableBeanFactory beans) implements BeanPostProcessor {

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof HttpComponentsClientHttpRequestFactoryBuilder builder) {
			return (isOfSpringBoot(name) ? builder : builder.withHttpClientCustomizer(ApacheClients::sendPostsOnce))
				.withHttpClientCustomizer(ApacheClients::observe);
		}
		if (bean instanceof ClientHttpRequestFactoryBuilder<?> builder && isOfSpringBoot(name)) {
			return replaced(builder, isCustomized(ClientHttpRequestFactoryBuilderCustomizer.class));
		}
		if (bean instanceof ReactorClientHttpConnectorBuilder builder) {
			return builder.withHttpClientCustomizer(ReactorNettyClients::observed);
		}
		if (bean instanceof ClientHttpConnectorBuilder<?> builder && isOfSpringBoot(name)) {
			boolean customized = isCustomized(ClientHttpConnectorBuilderCustomizer.class);
			return (ClientHttpConnectorBuilder<ClientHttpConnector>) (settings) -> (customized && settings == null)
					? builder.build()
					: new InstanceConnector(builder, settings, customized).withOriginalClass(ClientHttpConnector.class);
		}
		return bean;
	}

	/**
	 * Spring Boot always passes settings. Without them, the application builds a client
	 * itself, and may expect the class that it has customized.
	 */
	private static ClientHttpRequestFactoryBuilder<ClientHttpRequestFactory> replaced(
			ClientHttpRequestFactoryBuilder<?> builder, boolean customized) {
		return (settings) -> (customized && settings == null) ? builder.build()
				: new InstanceRequestFactory(builder, settings, customized)
					.withOriginalClass(ClientHttpRequestFactory.class);
	}

	private boolean isCustomized(Class<?> customizer) {
		return !Arrays.stream(this.beans.getBeanNamesForType(customizer, true, false))
			.allMatch((name) -> isOfSpringBoot(name) || this.beans.isTypeMatch(name, Neutral.class));
	}

	private boolean isOfSpringBoot(String name) {
		Method method = (this.beans.containsBeanDefinition(name)
				&& this.beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)
						? definition.getResolvedFactoryMethod() : null;
		return method != null && method.getDeclaringClass().getName().startsWith("org.springframework.boot.");
	}

	/** A customizer of Roster, which changes nothing about redirects. */
	interface Neutral {

	}

}
