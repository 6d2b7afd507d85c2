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

import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;

/**
 * What the settings of this server leave open at ZooKeeper's port.
 *
 * @param coordination the connection, with its users
 * @param acl the teams in the properties
 * @param bundles has the certificate of this server
 * @param settings all properties
 */
record ZooKeeperReview(Coordination coordination, AclProperties acl, SslBundles bundles, Binder settings) {

	private static final Pattern LOOPBACK = Pattern.compile("(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?");

	/** The subjects that the chart and the documentation give to every installation. */
	private static final Set<String> COMMON_SUBJECTS = Set.of("CN=roster", "CN=applications");

	List<Finding> findings() {
		List<Finding> found = new ArrayList<>();
		if (!this.coordination.access().closed()) {
			found.add(new Finding("zookeeper-open", isOnNetwork() ? Finding.WARNING : Finding.NOTE,
					"Everybody who reaches ZooKeeper can read and change all znodes.",
					"Set roster.zookeeper.username and roster.zookeeper.password (Helm: ensembleAccess.enabled). "
							+ "See 'Close an open installation' in 'Secure Roster'."));
		}
		else {
			sharedUser().ifPresent(found::add);
			sharedCertificate().ifPresent(found::add);
		}
		if (isOnNetwork()) {
			plainText().ifPresent(found::add);
		}
		return found;
	}

	private Optional<Finding> sharedUser() {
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

	/** ZooKeeper takes the subject of a certificate for one more user of the session. */
	private Optional<Finding> sharedCertificate() {
		if (!connectString().matches(".*/.+")) {
			return Optional.empty();
		}
		Stream<String> ofApplications = this.coordination.access()
			.clients()
			.stream()
			.filter(DigestCredentials::isCertificate)
			.map(DigestCredentials::username);
		return Stream.concat(ownSubjects().stream(), ofApplications)
			.filter(COMMON_SUBJECTS::contains)
			.findFirst()
			.map((subject) -> Finding.warning("shared-certificate",
					"This installation has a part of the ensemble, and uses the default subject " + subject
							+ ". For ZooKeeper, all teams with this subject are one user.",
					"Give this team certificates with a subject of its own, in roster.zookeeper.ssl.bundle "
							+ "(Helm: tls.existingSecrets)."));
	}

	private List<String> ownSubjects() {
		String bundle = text("roster.zookeeper.ssl.bundle");
		KeyStore keys = bundle.isBlank() ? null : this.bundles.getBundle(bundle).getStores().getKeyStore();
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
			return subjects;
		}
		catch (KeyStoreException ex) {
			throw new IllegalStateException("The keys of the SSL bundle '" + bundle + "' cannot be read", ex);
		}
	}

	private Optional<Finding> plainText() {
		String detail = "ZooKeeper accepts passwords and data as plain text.";
		if (this.coordination.tls() == null) {
			return Optional.of(Finding.note("zookeeper-plain", detail, isEmbedded() ? "Set roster.embedded.tls-secret."
					: "Set roster.zookeeper.ssl.bundle (Helm: tls.mode)."));
		}
		String mode = text("roster.embedded.tls");
		return (isEmbedded() && !mode.isBlank() && !mode.equalsIgnoreCase("required"))
				? Optional.of(Finding.note("zookeeper-plain", detail, "Remove roster.embedded.tls."))
				: Optional.empty();
	}

	/** An embedded member without a list of members listens on loopback. */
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
		return text("spring.cloud.zookeeper.connect-string");
	}

	private String text(String property) {
		return this.settings.bind(property, String.class).orElseGet(() -> "");
	}

}
