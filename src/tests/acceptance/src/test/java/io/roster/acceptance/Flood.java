package io.roster.acceptance;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.coordination.DigestCredentials;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * A team that has gone wrong: many sessions create znodes and write, as fast as the
 * ensemble answers. The znodes end with the sessions.
 */
final class Flood implements AutoCloseable {

	/** More than the 1,000 at which ZooKeeper begins to throttle. */
	private static final int IN_FLIGHT = 2_000;

	private static final byte[] DATA = new byte[100];

	private final List<ZooKeeper> sessions = new ArrayList<>();

	private final Semaphore room = new Semaphore(IN_FLIGHT);

	private final AtomicLong written = new AtomicLong();

	private final AtomicLong overQuota = new AtomicLong();

	private final Thread sender = new Thread(this::send, "flood");

	/**
	 * Begins.
	 * @param connectString with the path of the team
	 */
	Flood(String connectString, DigestCredentials user, int connections) throws Exception {
		for (int i = 0; i < connections; i++) {
			ZooKeeper session = new ZooKeeper(connectString, 30_000, (event) -> {
			});
			this.sessions.add(session);
			session.addAuthInfo("digest", (user.username() + ":" + user.password()).getBytes(StandardCharsets.UTF_8));
		}
		this.sessions.get(0).create("/flood", DATA, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL);
		this.sender.start();
	}

	private void send() {
		try {
			while (true) {
				for (ZooKeeper session : this.sessions) {
					this.room.acquire(2);
					session.create("/flood-", DATA, Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL_SEQUENTIAL,
							(rc, path, context, name) -> answered(rc, Code.QUOTAEXCEEDED, this.overQuota), null);
					session.setData("/flood", DATA, -1,
							(rc, path, context, stat) -> answered(rc, Code.OK, this.written), null);
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void answered(int rc, Code counted, AtomicLong count) {
		if (rc == counted.intValue()) {
			count.incrementAndGet();
		}
		this.room.release();
	}

	long connected() {
		return this.sessions.stream().filter((session) -> session.getState().isConnected()).count();
	}

	/** The writes that were done. */
	long written() {
		return this.written.get();
	}

	/** The creates that the quota has refused. */
	long overQuota() {
		return this.overQuota.get();
	}

	@Override
	public void close() throws InterruptedException {
		this.sender.interrupt();
		this.sender.join();
		List<Thread> closing = this.sessions.stream().map((session) -> new Thread(() -> close(session))).toList();
		// Each one takes a tenth of a second.
		closing.forEach(Thread::start);
		for (Thread each : closing) {
			each.join();
		}
	}

	private static void close(ZooKeeper session) {
		try {
			session.close();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
