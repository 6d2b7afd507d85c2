package io.roster.registry.access.review;

import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.registry.access.acl.AclProperties;
import io.roster.registry.shared.findings.Level;

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;

/**
 * Reviews the ZooKeeper settings of this server for security gaps.
 *
 * @param coordination the ZooKeeper connection, with its credentials
 * @param acl the properties that list the configured teams
 * @param bundles the SSL bundles that contain the certificate of this server
 * @param settings the binder that provides all configuration properties
 */
record ZooKeeperReview(Coordination coordination, AclProperties acl, SslBundles bundles, Binder settings) {

	private static final Pattern LOOPBACK = Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?");

	/**
	 * The default certificate subjects, which the Helm chart and the documentation use
	 * for every installation.
	 */
	private static final Set<String> COMMON_SUBJECTS = Set.of("CN=roster", "CN=applications");

	/**
	 * Returns the findings about missing credentials, users or certificates that teams
	 * share, and unencrypted connections over the network. Missing credentials are a
	 * warning if ZooKeeper is on the network, and a note otherwise. Sharing is checked
	 * only if this server has credentials.
	 */
	List<Finding> findings() {
		List<Finding> found = new ArrayList<>();
		if (!this.coordination.access().closed()) {
			Level level = isOnNetwork() ? Level.WARNING : Level.NOTICE;
			found.add(new Finding("zookeeper-open", level,
					"Everybody who reaches ZooKeeper can read and change all znodes.",
					"Set roster.zookeeper.username and roster.zookeeper.password (Helm: ensembleAccess.enabled). "
							+ "See 'Close an open installation' in 'Secure Roster'."));
		}
		else {
			checkSharedUser().ifPresent(found::add);
			checkSharedCertificate().ifPresent(found::add);
		}
		if (isOnNetwork()) {
			checkPlainText().ifPresent(found::add);
		}
		return found;
	}

	private Optional<Finding> checkSharedUser() {
		Set<DigestCredentials> seen = new HashSet<>(this.coordination.access().own());
		seen.addAll(this.coordination.access().clients());
		for (AclProperties.Team team : this.acl.teams()) {
			if (!seen.add(team.user())) {
				return Optional.of(Finding.warning("shared-user",
						"The team %s shares the ZooKeeper user %s with another team, or with this installation."
							.formatted(team.strippedPath(), team.username()),
						"Give each of roster.zookeeper.teams its own user."));
			}
		}
		return Optional.empty();
	}

	/**
	 * ZooKeeper treats the subject as an additional user of the session, so teams with
	 * the same subject are not isolated.
	 */
	private Optional<Finding> checkSharedCertificate() {
		boolean hasChroot = connectString().matches(".*/.+");
		if (!hasChroot) {
			return Optional.empty();
		}
		Stream<String> applicationSubjects = this.coordination.access()
			.clients()
			.stream()
			.filter(DigestCredentials::isCertificate)
			.map(DigestCredentials::username);
		return Stream.concat(ownSubjects().stream(), applicationSubjects)
			.filter(COMMON_SUBJECTS::contains)
			.findFirst()
			.map((subject) -> Finding.warning("shared-certificate",
					"This installation has a part of the ensemble, and uses the default subject " + subject
							+ ". For ZooKeeper, all teams with this subject are one user.",
					"Give this team certificates with a subject of its own, in roster.zookeeper.ssl.bundle "
							+ "(Helm: tls.existingSecrets)."));
	}

	private List<String> ownSubjects() {
		String bundle = getProperty("roster.zookeeper.ssl.bundle");
		if (bundle.isBlank()) {
			return List.of();
		}
		KeyStore keys = this.bundles.getBundle(bundle).getStores().getKeyStore();
		if (keys == null) {
			return List.of();
		}
		try {
			List<String> subjects = new ArrayList<>();
			for (String alias : Collections.list(keys.aliases())) {
				if (keys.isKeyEntry(alias) && keys.getCertificate(alias) instanceof X509Certificate certificate) {
					subjects.add(certificate.getSubjectX500Principal().getName());
				}
			}
			return List.copyOf(subjects);
		}
		catch (KeyStoreException ex) {
			throw new IllegalStateException("The keys of the SSL bundle '" + bundle + "' cannot be read", ex);
		}
	}

	private Optional<Finding> checkPlainText() {
		String detail = "ZooKeeper accepts passwords and data as plain text.";
		if (this.coordination.tls() == null) {
			if (isEmbedded()) {
				return Optional.of(Finding.note("zookeeper-plain", detail, "Set roster.embedded.tls-secret."));
			}
			return Optional
				.of(Finding.note("zookeeper-plain", detail, "Set roster.zookeeper.ssl.bundle (Helm: tls.mode)."));
		}
		String mode = getProperty("roster.embedded.tls");
		boolean tlsRequired = mode.isBlank() || mode.equalsIgnoreCase("required");
		if (isEmbedded() && !tlsRequired) {
			return Optional.of(Finding.note("zookeeper-plain", detail, "Remove roster.embedded.tls."));
		}
		return Optional.empty();
	}

	private boolean isOnNetwork() {
		if (isEmbedded()) {
			return !this.settings.bind("roster.embedded.members", Bindable.listOf(String.class))
				.orElseGet(List::of)
				.isEmpty();
		}
		return !Stream.of(connectString().replaceFirst("/.*", "").split(","))
			.allMatch((server) -> LOOPBACK.matcher(server.strip()).matches());
	}

	private boolean isEmbedded() {
		return connectString().isBlank();
	}

	private String connectString() {
		return getProperty("spring.cloud.zookeeper.connect-string");
	}

	private String getProperty(String property) {
		return this.settings.bind(property, String.class).orElseGet(() -> "");
	}

}
