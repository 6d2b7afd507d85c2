package io.roster.registry.shared;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

/**
 * A body subscriber that collects an HTTP response in memory, and cancels it with a
 * {@link TooLongException} if it exceeds a size limit. Equivalent to
 * {@code BodySubscribers.limiting} in Java 25 and later.
 */
@RequiredArgsConstructor
public final class BoundedBody implements BodySubscriber<byte[]> {

	private final BodySubscriber<byte[]> body = BodySubscribers.ofByteArray();

	/**
	 * The maximum size of the body in bytes.
	 */
	private final long limit;

	private Flow.@Nullable Subscription subscription;

	private long size;

	@Override
	public CompletionStage<byte[]> getBody() {
		return this.body.getBody();
	}

	@Override
	public void onSubscribe(Flow.Subscription subscription) {
		this.subscription = subscription;
		this.body.onSubscribe(subscription);
	}

	@Override
	public void onNext(List<ByteBuffer> buffers) {
		if (this.size > this.limit) {
			return;
		}
		this.size += buffers.stream().mapToLong(ByteBuffer::remaining).sum();
		if (this.size <= this.limit) {
			this.body.onNext(buffers);
			return;
		}
		Objects.requireNonNull(this.subscription).cancel();
		this.body.onError(new TooLongException("The answer has more than " + this.limit + " bytes"));
	}

	@Override
	public void onError(Throwable throwable) {
		this.body.onError(throwable);
	}

	@Override
	public void onComplete() {
		this.body.onComplete();
	}

	/**
	 * Thrown if the response body exceeds the limit.
	 */
	public static final class TooLongException extends IOException {

		private static final long serialVersionUID = 1L;

		TooLongException(String message) {
			super(message);
		}

	}

}
