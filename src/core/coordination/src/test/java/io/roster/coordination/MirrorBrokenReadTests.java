package io.roster.coordination;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The link breaks several times at the same request of a full read, as it would if the
 * answer were too large.
 */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class MirrorBrokenReadTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private static LocalEnsemble ensemble;

	private static CuratorFramework writer;

	private final String root = "/" + UUID.randomUUID();

	private final ObservedHandles handles = new ObservedHandles(false);

	private TcpProxy link;

	private CuratorFramework client;

	private Coordination coordination;

	@BeforeAll
	static void startEnsemble() {
		ensemble = LocalEnsemble.start(1);
		writer = new ObservedHandles(false).client(ensemble.connectString(), BOUND);
	}

	@AfterAll
	static void stopEnsemble() {
		writer.close();
		ensemble.close();
	}

	@BeforeEach
	void connect() {
		this.link = new TcpProxy(ensemble.connectString());
		this.client = this.handles.client(this.link.connectString(), BOUND);
		this.coordination = Coordination.over(this.client);
	}

	@AfterEach
	void stop() {
		this.coordination.close();
		this.client.close();
		this.link.close();
	}

	/**
	 * Long names would fill the buffer with 5,000 children, so their number says nothing.
	 */
	@ParameterizedTest
	@CsvSource({ "33, 2", "5000, 3" })
	void aListThatFitsIsReadAfterRepeatedBreaks(int children, int breaks) throws Exception {
		writer.create().forPath(this.root);
		Expect.createMany(writer, this.root, 0, children);
		AtomicInteger remaining = breakAtTheListing(breaks);
		try (LogLines log = LogLines.of(SubtreeMirror.class)) {
			Mirror mirror = this.coordination.mirror(this.root, MirrorOptions.namesOnly());
			Expect.within(BOUND, () -> assertThat(mirror.snapshot().children(this.root)).hasSize(children));
			assertThat(remaining).hasValue(0);
			assertThat(log.lines()).noneMatch((line) -> line.contains(this.root + " cannot be listed"));
		}
	}

	/** Roster does not know the credentials that an application gives its own client. */
	@ParameterizedTest
	@CsvSource({ "33, 2", "5000, 3" })
	void aListThatOnlyTheApplicationsClientMayReadIsReadAfterRepeatedBreaks(int children, int breaks) throws Exception {
		this.client.getZookeeperClient().getZooKeeper().addAuthInfo("digest", Expect.bytes("shop:secret"));
		this.client.create().withACL(Ids.CREATOR_ALL_ACL).forPath(this.root);
		Expect.createMany(this.client, this.root, 0, children);
		AtomicInteger remaining = breakAtTheListing(breaks);
		Mirror mirror = this.coordination.mirror(this.root, MirrorOptions.namesOnly());
		Expect.within(BOUND, () -> assertThat(mirror.snapshot().children(this.root)).hasSize(children));
		assertThat(remaining).hasValue(0);
	}

	/** The listing of the root follows the read of the root. */
	private AtomicInteger breakAtTheListing(int times) {
		AtomicInteger remaining = new AtomicInteger(times);
		this.handles.beforeRequest((request) -> {
			List<String> requests = this.handles.requests();
			boolean isListing = request.equals("multi")
					&& requests.get(requests.size() - 2).equals("getData " + this.root);
			if (isListing && remaining.get() > 0) {
				remaining.decrementAndGet();
				this.link.breakConnections();
			}
		});
		return remaining;
	}

}
