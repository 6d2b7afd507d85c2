package io.roster.discovery.spring.config;

import java.util.UUID;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Keeps the {@link UsageReport} in an ephemeral znode. registry-server creates the
 * parent, because an application could give it an ACL that locks others out. If the
 * parent is missing or closed to this application, nothing is written, and nothing fails.
 * <p>
 * Uses the client of the import: the application may have no other connection.
 */
final class ReportNode {

	private static final Logger log = LoggerFactory.getLogger(ReportNode.class);

	private static final String PARENT = "/roster/refusals";

	private final String name = UUID.randomUUID().toString();

	private final CuratorFramework client;

	private final Watcher parentWatcher = (event) -> onParent(event.getType() == EventType.NodeCreated);

	private String report = "";

	private long session;

	private boolean owed;

	private boolean writing;

	ReportNode(CuratorFramework client) {
		this.client = client.usingNamespace(null);
		client.getConnectionStateListenable().addListener((source, state) -> {
			if (state == ConnectionState.RECONNECTED) {
				publish();
			}
		});
	}

	/** The number of the client's present session. */
	long session() {
		return this.client.getZookeeperClient().getInstanceIndex();
	}

	/**
	 * Does not block.
	 * @param readIn the session that has read the values. No other one writes the report:
	 * after a loss of data, its revision would cover values that nobody has read
	 */
	synchronized void publish(String now, long readIn) {
		if (!now.equals(this.report) || readIn != this.session) {
			this.report = now;
			this.session = readIn;
			publish();
		}
	}

	private synchronized void publish() {
		this.owed = true;
		write();
	}

	private void write() {
		if (this.writing || !this.owed || this.report.isEmpty() || this.session != session()) {
			return;
		}
		try {
			// The znode of an earlier session can still be there, and disappears later.
			this.client.create()
				.orSetData()
				.withMode(CreateMode.EPHEMERAL)
				.inBackground((source, event) -> written(event))
				.forPath(PARENT + "/" + this.name + "-" + this.session, this.report.getBytes(UTF_8));
			this.owed = false;
			this.writing = true;
		}
		catch (Exception ex) {
			log.debug("The report could not be published", ex);
		}
	}

	private synchronized void written(CuratorEvent event) {
		log.debug("{}: {}", event.getPath(), Code.get(event.getResultCode()));
		this.writing = false;
		if (event.getResultCode() == Code.NONODE.intValue()) {
			awaitParent();
		}
		write();
	}

	private void awaitParent() {
		try {
			this.client.checkExists()
				.usingWatcher(this.parentWatcher)
				.inBackground((source, found) -> onParent(found.getResultCode() == Code.OK.intValue()))
				.forPath(PARENT);
		}
		catch (Exception ex) {
			log.debug("Nobody can wait for {}", PARENT, ex);
		}
	}

	private void onParent(boolean created) {
		if (created) {
			publish();
		}
	}

}
