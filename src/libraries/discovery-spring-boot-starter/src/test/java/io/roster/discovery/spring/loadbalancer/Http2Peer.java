package io.roster.discovery.spring.loadbalancer;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2PingFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.roster.discovery.spring.Peer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * An instance that speaks HTTP/2 without TLS.
 */
final class Http2Peer implements Peer {

	static final int STREAMS = 5;

	private final DisposableServer server = HttpServer.create()
		.host("127.0.0.1")
		.port(0)
		.protocol(HttpProtocol.H2C, HttpProtocol.HTTP11)
		.http2Settings((settings) -> settings.maxConcurrentStreams(STREAMS))
		.handle(this::answer)
		.bindNow();

	private final List<String> requests = new CopyOnWriteArrayList<>();

	private final AtomicInteger open = new AtomicInteger();

	private volatile CompletableFuture<Void> answers = CompletableFuture.completedFuture(null);

	private volatile Refusal refusal = Refusal.NONE;

	/** Answers nothing from now on, until the returned future is completed. */
	CompletableFuture<Void> holdAnswers() {
		this.answers = new CompletableFuture<>();
		return this.answers;
	}

	/** Carries out no request from now on. */
	void refuse(Refusal refusal) {
		this.refusal = refusal;
	}

	/** Requests that wait for their answer. */
	int open() {
		return this.open.get();
	}

	/** The paths of the requests that were carried out. */
	List<String> requests() {
		return this.requests;
	}

	private Publisher<Void> answer(HttpServerRequest request, HttpServerResponse response) {
		if (this.refusal != Refusal.NONE) {
			response.withConnection((connection) -> refuse(connection.channel()));
			return Mono.never();
		}
		return request.receive().then(Mono.defer(() -> {
			this.requests.add(request.fullPath());
			this.open.incrementAndGet();
			return Mono.fromFuture(this.answers, true);
		})).then(Mono.defer(() -> {
			this.open.decrementAndGet();
			return response.header("Content-Type", "application/json")
				.sendString(Mono.just(String.valueOf(port())))
				.then();
		}));
	}

	private void refuse(Channel stream) {
		int id = ((Http2StreamChannel) stream).stream().id();
		ChannelHandlerContext connection = stream.parent().pipeline().context(Http2FrameCodec.class);
		Http2FrameCodec codec = (Http2FrameCodec) connection.handler();
		if (this.refusal == Refusal.STREAM) {
			codec.encoder().writeRstStream(connection, id, Http2Error.REFUSED_STREAM.code(), connection.newPromise());
			connection.flush();
		}
		else {
			codec.goAway(connection, id - 2, Http2Error.NO_ERROR.code(), Unpooled.EMPTY_BUFFER,
					connection.newPromise());
			// the answer to the ping says that the client has read what stands before it
			codec.encoder().writePing(connection, false, 0, connection.newPromise());
			connection.pipeline().addLast(new CloseAtPing());
		}
		connection.flush();
	}

	@Override
	public int port() {
		return this.server.port();
	}

	@Override
	public void close() {
		this.server.disposeNow();
	}

	private static final class CloseAtPing extends SimpleChannelInboundHandler<Http2PingFrame> {

		@Override
		protected void channelRead0(ChannelHandlerContext connection, Http2PingFrame ping) {
			connection.close();
		}

	}

	/** How an instance says that it has not carried out a request. */
	enum Refusal {

		NONE,

		/** {@code REFUSED_STREAM}. */
		STREAM,

		/** {@code GOAWAY} with the number of an earlier stream. */
		CONNECTION

	}

}
