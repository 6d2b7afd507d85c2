package io.roster.lockservice;

import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.apache.curator.framework.CuratorFramework;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Logs a single warning if ZooKeeper is not connected when the lock service has started.
 */
@Slf4j
@Component
@RequiredArgsConstructor
class StartNotices {

	private final CuratorFramework client;

	@EventListener(ApplicationReadyEvent.class)
	void onReady() {
		if (!this.client.getZookeeperClient().isConnected()) {
			log.warn(
					"No ensemble answers at {} (spring.cloud.zookeeper.connect-string). The service keeps trying to "
							+ "connect. Until it succeeds, every call is answered with status 503.",
					this.client.getZookeeperClient().getCurrentConnectionString());
		}
	}

}
