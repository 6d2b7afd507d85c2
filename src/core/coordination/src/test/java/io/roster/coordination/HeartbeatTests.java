package io.roster.coordination;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * All mirrors share one request, and one heartbeat shows each fault that has no event.
 */
class HeartbeatTests {

	private static final Duration BEAT = Duration.ofMillis(40);

	private static final List<ACL> UNREADABLE = Arrays.asList(new ACL(Perms.ALL & ~Perms.READ, Ids.ANYONE_ID_UNSAFE));

	private final AtomicLong nanos = new AtomicLong();

	private final ObservedHandles handles = new ObservedHandles(false);

	private final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private final CuratorFramework client = this.handles.client(this.ensemble.connectString(), Duration.ofSeconds(30));

	private final Coordination coordination = Coordination.over(this.client,
			new CoordinationOptions(this.nanos::get, BEAT));

	private final List<Mirror> mirrors = new ArrayList<>();

	private Mirror all;

	private Mirror own;

	@BeforeEach
	void open() throws Exception {
		this.client.create().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL).forPath("/own/a");
		this.client.create().creatingParentsIfNeeded().forPath("/all/a");
		this.all = mirror("/all", MirrorOptions.namesOnly());
		this.own = mirror("/own", MirrorOptions.ownNodes());
		this.own.announceOwnNodes();
		mirror("/none", MirrorOptions.ownNodes()).announceOwnNodes();
		mirror("/absent", MirrorOptions.subtreesOnDemand());
		beat();
	}

	@AfterEach
	void close() {
		this.coordination.close();
		this.client.close();
		this.ensemble.close();
	}

	@Test
	void allMirrorsShareOneRequest() {
		assertThat(beat()).containsExactly("multi");
		assertThat(beat()).containsExactly("multi");
	}

	@Test
	void aRefusedRootMakesOnlyItsOwnMirrorStale() throws Exception {
		this.client.setACL().withACL(UNREADABLE).forPath("/all");
		this.mirrors.remove(this.all);
		beat();
		Expect.soon(() -> assertThat(this.all.refusal()).contains("/all"));
		assertThat(this.mirrors).noneMatch(Mirror::stale);
	}

	@Test
	void deletionsWithoutAnEventAreNoticed() throws Exception {
		for (String path : List.of("/own/a", "/all/a")) {
			this.client.setACL().withACL(UNREADABLE).forPath(path);
			this.client.delete().forPath(path);
		}
		beat();
		Expect.names(this.own);
		Expect.names(this.all);
	}

	@Test
	void anAnnouncementReachesAllMirrorsOfTheOwnNodes() throws Exception {
		this.client.create().withMode(CreateMode.EPHEMERAL).forPath("/own/b");
		this.all.announceOwnNodes();
		beat();
		Expect.names(this.own, "a", "b");
	}

	@Test
	void aLargeRootIsNotRead() throws Exception {
		this.client.setData().forPath("/all", new byte[100_000]);
		this.all.caughtUp().join();
		assertThat(beat()).containsExactlyInAnyOrder("exists /all", "multi");
		assertThat(beat()).containsExactlyInAnyOrder("exists /all", "multi");
	}

	private Mirror mirror(String root, MirrorOptions options) throws Exception {
		Mirror mirror = Expect.loaded(this.coordination.mirror(root, options));
		this.mirrors.add(mirror);
		return mirror;
	}

	private List<String> beat() {
		this.handles.requests().clear();
		this.nanos.addAndGet(BEAT.toNanos());
		Expect.soon(() -> assertThat(this.mirrors).allMatch((mirror) -> mirror.age().isZero()));
		this.own.caughtUp().join();
		return List.copyOf(this.handles.requests());
	}

}
