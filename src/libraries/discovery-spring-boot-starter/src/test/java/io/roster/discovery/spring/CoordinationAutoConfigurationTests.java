package io.roster.discovery.spring;

import io.roster.coordination.Coordination;
import io.roster.ensemble.LocalEnsemble;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.zookeeper.ZookeeperAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("NullAway.Init")
class CoordinationAutoConfigurationTests {

	private static final String ADDRESS = "spring.cloud.zookeeper.connect-string=";

	private static final String NOTICE = "Roster uses the application's CuratorFramework";

	@AutoClose
	private static LocalEnsemble ensemble;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ZookeeperAutoConfiguration.class, CoordinationAutoConfiguration.class))
		.withPropertyValues(ADDRESS + ensemble.connectString());

	@BeforeAll
	static void startTheEnsemble() {
		ensemble = LocalEnsemble.start(1);
	}

	@Test
	@Tag("slow")
	void theApplicationMayUseTheBeanNameWithoutThePrefix() {
		this.runner.withBean("coordination", String.class, () -> "own")
			.run((context) -> assertThat(context).hasSingleBean(Coordination.class)
				.getBean("coordination")
				.isEqualTo("own"));
	}

	@Test
	@Tag("slow")
	void aClientWithAnotherAddressIsReported(CapturedOutput output) {
		withOwnClient().run((context) -> assertThat(output).doesNotContain(NOTICE));
		String ignored = ADDRESS + ensemble.connectString() + "/other";
		withOwnClient().withPropertyValues(ignored).run((context) -> assertThat(output).contains(NOTICE, ignored));
	}

	@Test
	void theClientIsLeftAloneWhenSpringCloudZookeeperIsOff() {
		withOwnClient().withPropertyValues("spring.cloud.zookeeper.enabled=false")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(Coordination.class));
	}

	private ApplicationContextRunner withOwnClient() {
		return this.runner.withBean(CuratorFramework.class,
				() -> CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(1)),
				(definition) -> definition.setInitMethodName("start"));
	}

}
