import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;

/**
 * Shows that a lock over REST and Curator's mutex exclude each other. The arguments are
 * ZooKeeper's connect string and the URL of lock-service. Needs {@code curator-recipes}.
 */
public class SameLock {

	public static void main(String[] args) throws Exception {
		try (CuratorFramework curator = CuratorFrameworkFactory.newClient(args[0], new RetryOneTime(100))) {
			curator.start();
			takeTurns(curator, args[1]);
		}
	}

	private static void takeTurns(CuratorFramework curator, String url) throws Exception {
		InterProcessMutex mutex = new InterProcessMutex(curator, "/locks/stocktaking");
		String leases = url + "/api/v1/locks/stocktaking/leases/";

		mutex.acquire();
		System.out.println(put(leases + UUID.randomUUID(), "{\"ttl\":\"30s\",\"wait\":\"0s\"}")); // 409: Curator holds the lock
		mutex.release();
		System.out.println(put(leases + UUID.randomUUID(), "{\"ttl\":\"30s\",\"wait\":\"10s\"}")); // 200: the lease holds it
		System.out.println(mutex.acquire(1, TimeUnit.SECONDS)); // false
	}

	/** Returns the status of the answer. */
	private static int put(String url, String json) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create(url))
			.header("Content-Type", "application/json")
			.PUT(BodyPublishers.ofString(json))
			.build();
		return HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode();
	}

}
