package io.roster.acceptance.chart;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How the generated Secrets are protected. {@code RenderedSecretsIT} tests the effect on
 * a cluster.
 */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class RenderedSecretsTests {

	@Test
	void withoutAClusterAllAreImmutable() {
		assertThat(immutableSecrets(Map.of("tls.mode", "mutual"))).hasSize(6);
	}

	@Test
	void anExistingSecretStaysAsItIs() {
		assertThat(immutableSecrets(Map.of("global.roster-access.type", "Opaque", "global.roster-members.type",
				"Opaque", "global.roster-zookeeper.immutable", true)))
			.containsExactly("roster-zookeeper");
	}

	@Test
	void argoCdMayNotPruneWhatHelmKeeps() {
		Manifests manifests = Manifests.rendered("roster", "1.33",
				Map.of("tls.mode", "mutual", "backup.schedule", "@daily"));
		assertThat(manifests.all().filter((object) -> object.toString().contains("helm.sh/resource-policy=keep")))
			.containsAll(manifests.all("Secret").toList())
			.allSatisfy((object) -> assertThat(Manifests.map(object, "metadata", "annotations"))
				.containsEntry("argocd.argoproj.io/sync-options", "Prune=false,Delete=false"));
	}

	private static List<String> immutableSecrets(Map<String, ?> values) {
		return Manifests.rendered("roster", "1.33", values)
			.all("Secret")
			.filter((secret) -> Boolean.TRUE.equals(secret.get("immutable")))
			.map((secret) -> Manifests.text(secret, "metadata", "name"))
			.toList();
	}

}
