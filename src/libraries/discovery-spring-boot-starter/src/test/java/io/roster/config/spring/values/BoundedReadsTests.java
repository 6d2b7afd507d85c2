package io.roster.config.spring.values;

import java.time.Duration;

import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.TcpProxy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException.OperationTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Tag("slow")
class BoundedReadsTests {

	@Test
	@Timeout(60)
	void aReadEndsAtItsLimitWhateverTheRetryPolicy() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1);
				TcpProxy proxy = new TcpProxy(ensemble.connectString());
				CuratorFramework client = CuratorFrameworkFactory.newClient(proxy.connectString(),
						new RetryForever(10))) {
			client.start();
			assertThat(new BoundedReads(client, Duration.ofSeconds(30)).children("/")).contains("zookeeper");
			proxy.keepRequests();
			BoundedReads reads = new BoundedReads(client, Duration.ofMillis(50));
			assertThatExceptionOfType(OperationTimeoutException.class).isThrownBy(() -> reads.children("/"));
			proxy.mend();
		}
	}

}
