package io.roster.acceptance.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A running release goes up all steps of {@code tls.mode}, renews its certificates, and
 * goes down again. No call fails, and no lease is lost. The callers change at
 * {@code preferred}.
 */
@Tag("cluster")
class TlsStepsIT {

	@Test
	void aRunningReleaseIsEncryptedUnderLoad() throws Exception {
		Optional<Settings> settings = Settings.read();
		Assumptions.assumeTrue(settings.isPresent(), "KUBECONFIG names no file");
		try (Scene scene = new Scene(settings.orElseThrow(), Path.of("target/cluster-tls-report.md"))) {
			scene.begin();
			scene.release().install(values(scene, "none"));
			scene.cluster().awaitReady();
			assertThatThrownBy(() -> scene.release().upgrade(values(scene, "preferred")))
				.hasMessageContaining("tls.mode cannot change from \"none\" to \"preferred\"");

			upgradeUnderLoad(scene, List.of("offered", "preferred"));
			scene.callByTls(true);
			upgradeUnderLoad(scene, List.of("required", "mutual"));

			assertThatThrownBy(() -> scene.release().upgrade(values(scene, "preferred")))
				.hasMessageContaining("tls.mode cannot change from \"mutual\" to \"preferred\"");
			Map.of("registry-server", 8760, "lock-service", 8770)
				.forEach((part,
						port) -> assertThat(scene.cluster()
							.exec(scene.cluster().pods(part).get(0), "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/" + port)
							.output()).contains("Connection refused"));
			scene.release().test();
		}
	}

	@Test
	void certificatesAreRenewedAndTheEncryptionEndsUnderLoad() throws Exception {
		Optional<Settings> settings = Settings.read();
		Assumptions.assumeTrue(settings.isPresent(), "KUBECONFIG names no file");
		try (Scene scene = new Scene(settings.orElseThrow(), Path.of("target/cluster-renewal-report.md"))) {
			scene.begin();
			scene.release().install(values(scene, "mutual"));
			scene.cluster().awaitReady();
			scene.callByTls(true);
			for (String step : List.of("prepare", "switch", "")) {
				renewUnderLoad(scene, step);
			}
			upgradeUnderLoad(scene, List.of("required"));
			assertThatThrownBy(() -> scene.release().upgrade(values(scene, "preferred")))
				.hasMessageContaining("--set zookeeper.login.stage=offered");
			turnOnTheLoginUnderLoad(scene, new Operator(settings.orElseThrow(), scene.cluster().version()));
			upgradeUnderLoad(scene, List.of("preferred"));
			scene.callByTls(false);
			upgradeUnderLoad(scene, List.of("offered", "none"));
		}
	}

	private static void turnOnTheLoginUnderLoad(Scene scene, Operator operator) throws Exception {
		String commands = GuideStep.TURN_ON_LOGIN.commands();
		for (String command : commands.lines().toList()) {
			scene.step(command, () -> Scene.gaps(scene.underLoad(command, "", false, () -> {
				operator.run(command);
				scene.cluster().awaitReady();
				return "";
			})));
		}
	}

	/** The load has the certificates of the step before. */
	private static void renewUnderLoad(Scene scene, String step) throws Exception {
		String what = "tls.renewal=" + step;
		scene.step(what, () -> Scene.gaps(scene.underLoad(what, "", false, () -> {
			scene.release().up(Map.of("tls.renewal", step));
			scene.cluster().awaitMountedCertificates();
			return "";
		})));
	}

	private static void upgradeUnderLoad(Scene scene, List<String> modes) throws Exception {
		String what = "tls.mode " + String.join(", then ", modes);
		scene.step(what, () -> Scene.gaps(scene.underLoad(what, "", false, () -> {
			for (String mode : modes) {
				scene.release().upgrade(values(scene, mode));
				scene.cluster().awaitReady();
			}
			return "";
		})));
	}

	private static Map<String, Object> values(Scene scene, String mode) {
		Map<String, Object> values = new HashMap<>(scene.values());
		values.putAll(Map.of("tls.mode", mode, "demos.enabled", false));
		return values;
	}

}
