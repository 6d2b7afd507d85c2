package io.roster.coordination.spring;

import io.roster.coordination.SuppliedContext;
import org.apache.zookeeper.ClientCnxnSocketNIO;
import org.apache.zookeeper.ClientCnxnSocketNetty;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.cloud.zookeeper.CuratorFrameworkCustomizer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.aot.hint.predicate.RuntimeHintsPredicates.reflection;

class CoordinationRuntimeHintsTests {

	private final RuntimeHints hints = new RuntimeHints();

	@BeforeEach
	void registerHints() {
		AotServices.factories()
			.load(RuntimeHintsRegistrar.class)
			.stream()
			.filter(CoordinationRuntimeHints.class::isInstance)
			.forEach((registrar) -> registrar.registerHints(this.hints, getClass().getClassLoader()));
	}

	@Test
	void theClientCanConnectWithAndWithoutTls() throws NoSuchMethodException {
		assertThat(reflection()
			.onConstructorInvocation(ClientCnxnSocketNIO.class.getDeclaredConstructor(ZKClientConfig.class)))
			.accepts(this.hints);
		assertThat(reflection()
			.onConstructorInvocation(ClientCnxnSocketNetty.class.getDeclaredConstructor(ZKClientConfig.class)))
			.accepts(this.hints);
		assertThat(reflection().onConstructorInvocation(SuppliedContext.class.getDeclaredConstructor()))
			.accepts(this.hints);
	}

	@Test
	void theLastZxidCanBeRead() {
		assertThat(reflection().onFieldAccess(ZooKeeper.class, "cnxn")).accepts(this.hints);
	}

	@Test
	void optionalLibrariesCanBeDetected() {
		assertThat(reflection().onType(CuratorFrameworkCustomizer.class)).accepts(this.hints);
	}

	@Test
	void credentialsAndBundlesCanBeBound() {
		assertThat(reflection().onType(ZookeeperAccessProperties.class)).accepts(this.hints);
		assertThat(reflection().onType(ZookeeperAddressProperties.class)).accepts(this.hints);
		assertThat(reflection().onMethodInvocation(PemSslBundleProperties.Store.class, "setCertificate"))
			.accepts(this.hints);
	}

}
