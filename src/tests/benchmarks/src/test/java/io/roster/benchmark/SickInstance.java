package io.roster.benchmark;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * An HTTP server on loopback that can die, freeze or fall silent. It needs no thread of
 * its own. While it lives, it passes every health check, and greets every WebSocket.
 */
final class SickInstance implements Closeable {

	static final String HEALTH = "/health";

	private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

	private final List<Closeable> sockets = new ArrayList<>();

	private final Function<String, Answer> answers;

	private final DisposableServer server;

	private final InetSocketAddress address;

	private volatile boolean frozen;

	/**
	 * Starts to listen.
	 * @param answers gives the answer for the URI of a request
	 */
	SickInstance(Function<String, Answer> answers) {
		this.answers = answers;
		this.server = HttpServer.create()
			.host("127.0.0.1")
			.doOnChannelInit((observer, channel, remote) -> this.connections.add(channel))
			.handle(this::handle)
			.bindNow();
		this.address = new InetSocketAddress("127.0.0.1", this.server.port());
	}

	private Publisher<Void> handle(HttpServerRequest request, HttpServerResponse response) {
		if (this.frozen) {
			return Mono.never();
		}
		if (request.uri().equals(HEALTH)) {
			return response.status(204).send();
		}
		Answer answer = this.answers.apply(request.uri());
		Mono<Long> work = answer.delay().isZero() ? Mono.empty() : Mono.delay(answer.delay());
		if (request.requestHeaders().contains("Upgrade", "websocket", true)) {
			return response
				.sendWebsocket((in, out) -> out.sendString(work.thenReturn("hello")).then(in.receive().then()));
		}
		return request.receive().then(work).then(Mono.defer(() -> response.status(answer.status()).send()));
	}

	int port() {
		return this.address.getPort();
	}

	/** Accepts connections, and answers neither requests nor health checks. */
	void freeze() {
		this.frozen = true;
	}

	/** Refuses connections. A socket that does not listen keeps others from the port. */
	void die() throws IOException {
		stop();
		Socket socket = keep(new Socket());
		socket.setReuseAddress(true);
		whenFree(() -> socket.bind(this.address));
	}

	/** Answers no attempt to connect: Linux drops them while the backlog is full. */
	void fallSilent() throws IOException {
		stop();
		ServerSocket listener = keep(new ServerSocket());
		whenFree(() -> listener.bind(this.address, 1));
		try {
			for (int i = 0; i < 10; i++) {
				keep(new Socket()).connect(this.address, 50);
			}
		}
		catch (SocketTimeoutException ex) {
			// The backlog is full.
			return;
		}
		throw new IllegalStateException("10 connections did not fill a backlog of 1. Measure on Linux");
	}

	private void stop() {
		this.server.disposeNow();
		this.connections.close().awaitUninterruptibly();
	}

	private static void whenFree(ThrowingRunnable bind) {
		Awaitility.await("the port of the stopped server")
			.pollDelay(Duration.ZERO)
			.pollInSameThread()
			.ignoreException(BindException.class)
			.untilAsserted(bind);
	}

	private <T extends Closeable> T keep(T socket) {
		this.sockets.add(socket);
		return socket;
	}

	@Override
	public void close() throws IOException {
		stop();
		for (Closeable socket : this.sockets) {
			socket.close();
		}
	}

	record Answer(int status, Duration delay) {
	}

}
