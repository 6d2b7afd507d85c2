package io.roster.acceptance.cluster;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The generated Secrets when the output of {@code helm template} is applied. These tests
 * need only a control plane.
 */
@Tag("cluster")
class RenderedSecretsIT {

	private static final String VALUES = " --set nodeSelector.node=none,tls.mode=mutual ";

	private Cluster cluster;

	private Operator operator;

	@BeforeEach
	void makeTheNamespace() {
		Optional<Settings> settings = Settings.read();
		assumeTrue(settings.isPresent(), "KUBECONFIG names no file");
		this.cluster = new Cluster(settings.orElseThrow());
		this.operator = new Operator(settings.orElseThrow(), this.cluster.version());
		this.cluster.createNamespace();
	}

	@AfterEach
	void removeTheNamespace() {
		if (this.cluster != null) {
			try (Cluster closed = this.cluster) {
				closed.deleteNamespace();
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "--server-side --force-conflicts" })
	void aSecondRenderingReplacesNoSecret(String applyOptions) {
		apply("", applyOptions);
		assertThatARenderingIsRefused(applyOptions);
	}

	@Test
	void theSecretsOfAnInstallationAreMutable() {
		this.operator.run("helm install roster helm/roster -n roster" + VALUES);
		assertThat(this.cluster.secrets()).hasSize(6);
		assertThat(this.operator.run("k get secret -o jsonpath={..immutable}")).isBlank();
	}

	@Test
	void aRenderedPasswordCanBeReplaced() {
		apply("", "");
		String before = password();
		makeMutable();
		assertThat(password()).isEqualTo(before);
		this.operator.run(GuideStep.DEFINE_STORE_AND_RESTART.commands(), "restart() { :; }; up() { :; }",
				GuideStep.REPLACE_ROSTER_PASSWORD.commands());
		assertThat(password()).isNotEqualTo(before);
	}

	@Test
	void renderedCertificatesCanBeRenewed() {
		apply("", "");
		String password = password();
		Map<String, String> before = certificates();
		makeMutable();
		for (String step : List.of("prepare", "switch", "")) {
			apply("--dry-run=server --is-upgrade --set tls.renewal=" + step, "");
		}
		Map<String, String> after = certificates();
		assertThat(after.get("tls.crt")).isNotEqualTo(before.get("tls.crt"));
		assertThat(after.get("ca.crt")).isNotEqualTo(before.get("ca.crt"));
		assertThat(password()).isEqualTo(password);
	}

	private void assertThatARenderingIsRefused(String applyOptions) {
		Map<String, Map<String, String>> before = this.cluster.secrets();
		assertThat(before).hasSize(6);
		assertThatIllegalStateException().isThrownBy(() -> apply("", applyOptions))
			.withMessageContaining("field is immutable");
		assertThat(this.cluster.secrets()).isEqualTo(before);
	}

	private Map<String, String> certificates() {
		return Objects.requireNonNull(this.cluster.secrets().get("roster-zookeeper-tls"));
	}

	private void makeMutable() {
		this.operator.run(GuideStep.MAKE_SECRETS_MUTABLE.commands());
	}

	private void apply(String helmOptions, String applyOptions) {
		this.operator.run("helm template roster helm/roster -n roster --skip-tests" + VALUES + helmOptions
				+ " | k apply -f - " + applyOptions);
	}

	private String password() {
		return this.operator.run("k get secret roster-zookeeper -o jsonpath={.data.password}");
	}

}
