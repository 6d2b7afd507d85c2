package io.roster.discovery.spring.loadbalancer;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.websocketx.WebSocketClientHandshakeException;
import org.jspecify.annotations.Nullable;
import reactor.netty.ReactorNetty;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientInfos;
import reactor.netty.http.client.HttpClientResponse;
import reactor.util.context.ContextView;

import org.springframework.cloud.client.ServiceInstance;

/**
 * Lets a client of Reactor Netty report to the {@link Attempt} in the subscriber's
 * context, and gives the connections of attempts the {@link Failover#CONNECT_TIMEOUT}.
 */
final class ReactorNettyClients {

	private static final int NETTY_TIMEOUT_MILLIS = 30_000;

	/**
	 * Netty's default, and one millisecond. A channel that still has this value has no
	 * timeout of the application or of a gateway's route.
	 */
	private static final int NO_OWN_TIMEOUT_MILLIS = NETTY_TIMEOUT_MILLIS + 1;

	private ReactorNettyClients() {
	}

	static HttpClient observed(HttpClient client) {
		return withConnectTimeout(client)
			.doOnRequestError((request, failure) -> attempt(request, request::uri).ifPresent((attempt) -> {
				attempt.alone = true;
				report(failure, attempt);
			}))
			.doOnRedirect((answer, connection) -> answered(answer))
			.doOnResponse((answer, connection) -> answered(answer));
	}

	private static HttpClient withConnectTimeout(HttpClient client) {
		if (client.configuration().options().containsKey(ChannelOption.CONNECT_TIMEOUT_MILLIS)) {
			return client;
		}
		return client.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, NO_OWN_TIMEOUT_MILLIS)
			.doOnChannelInit((observer, channel, address) -> channel.pipeline().addLast(new BeforeConnect()));
	}

	/** The handshake of a WebSocket also fails if its answer has another status. */
	static void report(Throwable failure, Attempt attempt) {
		if (!(failure instanceof WebSocketClientHandshakeException handshake)) {
			attempt.failed(failure);
		}
		else if (handshake.response() != null) {
			attempt.answered(handshake.response().status().code());
		}
		else {
			// the connection has ended without an answer
			attempt.failed(new IOException(handshake.getMessage()));
		}
	}

	private static void answered(HttpClientResponse answer) {
		attempt(answer, answer::resourceUrl).ifPresent((attempt) -> attempt.answered(answer.status().code()));
	}

	/** The filters behind the load balancer call other servers in the same context. */
	private static Optional<Attempt> attempt(HttpClientInfos exchange, Supplier<@Nullable String> url) {
		return exchange.currentContextView()
			.<Attempt>getOrEmpty(Attempt.class)
			.filter((attempt) -> isTo(attempt, url.get()));
	}

	/** Parses the URL only if it does not spell the address as the instance does. */
	private static boolean isTo(Attempt attempt, @Nullable String url) {
		ServiceInstance chosen = attempt.instance();
		if (url == null || chosen == null) {
			return false;
		}
		String origin = (chosen.isSecure() ? "https://" : "http://") + chosen.getHost() + ':' + chosen.getPort() + '/';
		return url.startsWith(origin) || attempt.isTo(URI.create(url));
	}

	/** A new channel gets the subscriber's context only after its initialization. */
	private static final class BeforeConnect extends ChannelOutboundHandlerAdapter {

		@Override
		public void connect(ChannelHandlerContext handler, SocketAddress remote, SocketAddress local,
				ChannelPromise promise) throws Exception {
			ChannelConfig config = handler.channel().config();
			if (config.getConnectTimeoutMillis() == NO_OWN_TIMEOUT_MILLIS) {
				boolean balanced = isInstance(remote, ReactorNetty.getChannelContext(handler.channel()));
				config.setConnectTimeoutMillis(
						balanced ? (int) Failover.CONNECT_TIMEOUT.toMillis() : NETTY_TIMEOUT_MILLIS);
			}
			super.connect(handler, remote, local, promise);
		}

		private static boolean isInstance(SocketAddress remote, @Nullable ContextView context) {
			Attempt attempt = (context != null) ? context.getOrDefault(Attempt.class, null) : null;
			ServiceInstance chosen = (attempt != null) ? attempt.instance() : null;
			// The address may be resolved, and then spells IPv6 in its own way.
			return chosen != null && remote instanceof InetSocketAddress address
					&& (chosen.getPort() < 0 || chosen.getPort() == address.getPort())
					&& (chosen.getHost().equalsIgnoreCase(address.getHostString())
							|| (chosen.getHost().contains(":") && address.getAddress() instanceof Inet6Address));
		}

	}

}
