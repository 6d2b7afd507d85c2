package io.roster.registry.ensemble.embedded;

import io.roster.coordination.ClientTls;
import io.roster.coordination.ZnodeAccess;
import io.roster.ensemble.EmbeddedMember;
import io.roster.ensemble.MemberSupervisor;
import io.roster.ensemble.MemberTls;
import io.roster.ensemble.admission.InstallationMarks;
import io.roster.registry.shared.ZnodeRoots;
import org.apache.curator.ensemble.EnsembleProvider;
import org.apache.curator.ensemble.fixed.FixedEnsembleProvider;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;

/**
 * Configures the ZooKeeper member that is embedded in this process, and the connection to
 * it. The ZooKeeper client depends on the member, so the member is closed after the
 * client.
 */
@Configuration(proxyBeanMethods = false)
@Conditional(OnNoConnectString.class)
class EmbeddedConfiguration {

	static final String BUNDLE = "roster.zookeeper.ssl.bundle";

	/**
	 * Creates the embedded member from its properties, without starting it. If this
	 * process's ZooKeeper client uses TLS, the member uses the same keys and
	 * certificates, and startup fails if the configured SSL bundle has no key.
	 * <p>
	 * If members are listed, they must authenticate to each other, either with passwords
	 * or with certificates from the shared secret. Passwords are installed as the
	 * JVM-wide JAAS configuration.
	 */
	@Bean
	EmbeddedMember embeddedMember(EmbeddedProperties properties, ZnodeAccess access, ObjectProvider<ClientTls> clients,
			ObjectProvider<SslBundles> bundles, ObjectProvider<SecretBundle> secret,
			@Value("${" + BUNDLE + ":}") String bundle) {
		ClientTls client = clients.getIfAvailable();
		if (client != null && !bundle.isEmpty()) {
			requireKey(bundles.getObject(), bundle);
		}
		boolean ownIssuer = client != null && bundle.equals(SecretBundle.NAME) && secret.getIfAvailable() != null;
		// The member uses the keys and certificates of this process's own client.
		MemberTls tls = null;
		if (client != null) {
			tls = new MemberTls(client.contexts(), properties.tls(), properties.clientCertificates());
		}
		return new EmbeddedMember(new MemberSetup(properties, access, ownIssuer).toConfig(), tls);
	}

	private static void requireKey(SslBundles bundles, String name) {
		if (bundles.getBundle(name).getStores().getKeyStore() == null) {
			throw new InvalidConfigurationPropertyValueException(BUNDLE, name,
					"The bundle has no key, and the embedded ZooKeeper member needs one. Set spring.ssl.bundle.pem."
							+ name + ".keystore.certificate and spring.ssl.bundle.pem." + name
							+ ".keystore.private-key.");
		}
	}

	/**
	 * Creates the supervisor that starts and monitors the member. It uses
	 * {@link InitialZnodes} to recognize the data of a server that has never been used.
	 */
	@Bean(initMethod = "start")
	MemberSupervisor memberSupervisor(EmbeddedMember member, ZnodeRoots roots) {
		InstallationMarks marks = new InstallationMarks(ZnodeRoots.ROSTER, new InitialZnodes(roots)::contains);
		return new MemberSupervisor(member, marks, System::nanoTime);
	}

	/**
	 * Points the ZooKeeper client at the embedded member only, after the supervisor has
	 * started.
	 */
	@Bean
	@DependsOn("memberSupervisor")
	EnsembleProvider embeddedEnsemble(EmbeddedMember member) {
		return new FixedEnsembleProvider(member.reachableClient().toString());
	}

}
