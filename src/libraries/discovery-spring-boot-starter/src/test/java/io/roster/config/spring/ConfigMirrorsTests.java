package io.roster.config.spring;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.roster.config.spring.values.StoredValues;
import io.roster.config.spring.values.StoredValues.StoredValue;
import io.roster.coordination.Coordination;
import io.roster.coordination.CoordinationOptions;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

@Tag("slow")
class ConfigMirrorsTests {

	private static final List<String> PATHS = IntStream.range(0, 10).mapToObj((i) -> "/config/shop/k" + i).toList();

	private static final int WRITERS = 3;

	private final AtomicBoolean isDone = new AtomicBoolean();

	private final AtomicInteger steps = new AtomicInteger();

	@Test
	void noReadHasAPartOfAStepWhileOthersWriteWithoutAPause() throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
		try (LocalEnsemble ensemble = LocalEnsemble.start(1); CuratorFramework operator = connect(ensemble)) {
			for (String path : PATHS) {
				operator.create().creatingParentsIfNeeded().forPath(path, new byte[] { '0' });
			}
			ZooKeeper handle = operator.getZookeeperClient().getZooKeeper();
			List<Future<Integer>> writers = new ArrayList<>();
			for (int i = 0; i < WRITERS; i++) {
				writers.add(threads.submit(() -> writeSteps(handle)));
			}
			for (int start = 0; start < 3; start++) {
				startAndRead(ensemble);
			}
			this.isDone.set(true);
			for (Future<Integer> writer : writers) {
				assertThat(writer.get()).isPositive();
			}
		}
		finally {
			threads.shutdownNow();
		}
	}

	private int writeSteps(ZooKeeper handle) throws Exception {
		while (!this.isDone.get()) {
			byte[] value = Integer.toString(this.steps.incrementAndGet()).getBytes(StandardCharsets.UTF_8);
			handle.multi(PATHS.stream().map((path) -> Op.setData(path, value, -1)).toList());
		}
		return this.steps.get();
	}

	private static void startAndRead(LocalEnsemble ensemble) throws Exception {
		try (CuratorFramework client = connect(ensemble);
				Coordination coordination = Coordination.over(client, CoordinationOptions.defaults())) {
			ConfigMirrors mirrors = new ConfigMirrors(coordination, List.of("/config/shop"));
			StoredValues read = mirrors.readFirst(StoredValues.NONE, (context, reason) -> fail(reason));
			for (int i = 0; i < 10; i++) {
				List<String> texts = read.values().values().stream().map(StoredValue::text).toList();
				assertThat(texts).hasSameSizeAs(PATHS).containsOnly(texts.get(0));
				read = mirrors.read(read, (context, reason) -> fail(reason));
			}
		}
	}

	private static CuratorFramework connect(LocalEnsemble ensemble) throws InterruptedException {
		CuratorFramework client = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		client.start();
		assertThat(client.blockUntilConnected(30, TimeUnit.SECONDS)).isTrue();
		return client;
	}

}
