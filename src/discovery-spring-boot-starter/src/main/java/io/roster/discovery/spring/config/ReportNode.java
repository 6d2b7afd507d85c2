package io.roster.discovery.spring.config;

import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.roster.discovery.spring.config.ImportedValues.Refusal;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.json.JsonWriter;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Tells registry-server what the application refuses, in an ephemeral znode that is there
 * only if the application has refused something. registry-server creates the parent,
 * because an application could give it an ACL that locks others out. If the parent is
 * missing or closed to this application, nothing is written, and nothing fails.
 * <p>
 * Uses the client of the import: the application may have no other connection.
 */
final class RefusalNode {

	private static final Logger log = LoggerFactory.getLogger(RefusalNode.class);

	private static final String PARENT = "/roster/refusals";

	/** One wrong type may concern a long list. */
	private static final int MOST = 100;

	private static final JsonWriter<Refusal> JSON = JsonWriter.of((members) -> {
		members.add("context", Refusal::context);
		members.add("property", Refusal::property);
		members.add("reason", Refusal::reason);
	});

	private final String name = UUID.randomUUID().toString();

	private final CuratorFramework client;

	private final Supplier<List<Refusal>> refusals;

	private final Watcher parentWatcher = (event) -> onParent(event.getType() == EventType.NodeCreated);

	private boolean exists;

	private boolean owed;

	private boolean writing;

	RefusalNode(CuratorFramework client, Supplier<List<Refusal>> refusals) {
		this.client = client.usingNamespace(null);
		this.refusals = refusals;
		client.getConnectionStateListenable().addListener((source, state) -> {
			if (state == ConnectionState.RECONNECTED) {
				publish();
			}
		});
	}

	/** Writes what is refused now. Does not block. */
	synchronized void publish() {
		this.owed = true;
		write();
	}

	private void write() {
		List<Refusal> now = this.refusals.get();
		if (this.writing || !this.owed || (now.isEmpty() && !this.exists)) {
			return;
		}
		try {
			// The znode of an earlier session can still be there, and disappears later.
			long session = this.client.getZookeeperClient().getInstanceIndex();
			this.client.create()
				.orSetData()
				.withMode(CreateMode.EPHEMERAL)
				.inBackground((source, event) -> written(event))
				.forPath(PARENT + "/" + this.name + "-" + session, toJson(now).getBytes(UTF_8));
			this.owed = false;
			this.writing = true;
			this.exists = true;
		}
		catch (Exception ex) {
			log.debug("What is refused could not be published", ex);
		}
	}

	private static String toJson(List<Refusal> refusals) {
		return refusals.stream()
			.limit(MOST)
			.map(JSON::writeToString)
			.collect(Collectors.joining(",", "{\"refused\":[", "]}"));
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
