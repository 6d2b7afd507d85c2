package io.roster.testing;

import org.apache.curator.framework.CuratorFramework;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

@JsonTest(properties = "spring.config.name=importing")
@ContextConfiguration(classes = EmbeddedSliceTests.Empty.class)
@EmbeddedRoster
class EmbeddedSliceTests {

	@Test
	void aSliceImportsFromTheEmbeddedEnsemble(@Autowired CuratorFramework client) {
		assertThat(client.getZookeeperClient().isConnected()).isTrue();
	}

	static class Empty {

	}

}
