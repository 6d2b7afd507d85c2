package io.roster.registry.shared;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.apache.zookeeper.KeeperException;

/**
 * Calls another server, and waits no longer than it may, whatever the server does. The
 * timeout of a request ends when the headers of the answer are there.
 */
public final class BoundedCall {

	private static final long LARGEST_ANSWER = 64L << 20;

	private BoundedCall() {
	}

	/**
	 * Makes a call.
	 * @param http the client
	 * @param request the request
	 * @param bound the longest time, to the end of the answer
	 * @return the answer, whatever its status is
	 * @throws IOException if there is none in time, or it is too large
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static HttpResponse<byte[]> send(HttpClient http, HttpRequest request, Duration bound)
			throws IOException, InterruptedException {
		CompletableFuture<HttpResponse<byte[]>> answer = http.sendAsync(request,
				(info) -> new BoundedBody(LARGEST_ANSWER));
		try {
			return answer.get(bound.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException ex) {
			throw new HttpTimeoutException("no whole answer came within " + bound.toSeconds() + " s");
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof IOException failure) ? failure : new IOException(ex.getCause());
		}
		finally {
			answer.cancel(true);
		}
	}

	/**
	 * Waits for an answer of ZooKeeper.
	 * @throws KeeperException what ZooKeeper answers instead, or
	 * {@link KeeperException.OperationTimeoutException} after the bound
	 */
	public static <T> T await(CompletableFuture<T> asked, Duration bound) throws KeeperException, InterruptedException {
		try {
			return asked.get(bound.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException ex) {
			throw new KeeperException.OperationTimeoutException();
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof KeeperException refusal) {
				throw refusal;
			}
			throw new IllegalStateException(ex);
		}
	}

	/** Returns a client of HTTP/1.1 that connects within the bound. */
	public static HttpClient client(Duration bound) {
		return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(bound).build();
	}

}
