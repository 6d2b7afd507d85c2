package io.roster.discovery.spring.loadbalancer;

import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.http.client.HttpRedirects;

/**
 * The HTTP client that Spring Boot has configured, and a second one for load-balanced
 * requests, which is built at the first of them.
 *
 * @param <C> the kind of client
 */
abstract class ClientPair<C> implements DisposableBean {

	final HttpClientSettings settings;

	final C usual;

	/**
	 * Whether the application has customized the client, which then follows redirects.
	 */
	final boolean customized;

	private final Function<HttpClientSettings, C> builder;

	private @Nullable C balanced;

	ClientPair(Function<HttpClientSettings, C> builder, @Nullable HttpClientSettings settings, boolean customized) {
		this.builder = builder;
		this.settings = (settings != null) ? settings : HttpClientSettings.defaults();
		this.usual = builder.apply(this.settings);
		this.customized = customized;
	}

	/** Whether the read timeout also runs while the client connects. */
	abstract boolean timesWholeExchange();

	synchronized C balanced() {
		if (this.balanced == null) {
			HttpClientSettings own = this.settings
				.orElse(HttpClientSettings.defaults().withConnectTimeout(connectTimeout()));
			own = this.customized ? own : own.withRedirects(HttpRedirects.DONT_FOLLOW);
			this.balanced = own.equals(this.settings) ? this.usual : this.builder.apply(own);
		}
		return this.balanced;
	}

	/** It must expire first, or a silent host looks like a slow answer. */
	private Duration connectTimeout() {
		Duration read = this.settings.readTimeout();
		Duration most = (read != null && timesWholeExchange()) ? read.multipliedBy(3).dividedBy(4) : Duration.ZERO;
		return (most.toMillis() > 0 && most.compareTo(Failover.CONNECT_TIMEOUT) < 0) ? most : Failover.CONNECT_TIMEOUT;
	}

	@Override
	public synchronized void destroy() throws Exception {
		for (Object client : Stream.of(this.usual, this.balanced).distinct().toList()) {
			if (client instanceof DisposableBean blocking) {
				blocking.destroy();
			}
			else if (client instanceof AutoCloseable reactive) {
				reactive.close();
			}
		}
	}

}
