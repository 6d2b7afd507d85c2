package io.roster.acceptance.cluster;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.roster.acceptance.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The chart and the images of the last release are upgraded to those of this build, and
 * rolled back. No call fails, and no lease is lost.
 */
@Tag("cluster")
class ReleasedChartIT {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theLastReleaseIsUpgradedUnderLoad(boolean tls, @TempDir Path folder) throws Exception {
		io.roster.acceptance.upgrade.Release old = io.roster.acceptance.upgrade.Release.last();
		Optional<Settings> settings = Settings.read();
		assumeTrue(settings.isPresent(), "KUBECONFIG names no file");
		assumeTrue(Settings.hasReleases(), "cluster.releases is not set");
		OutsideCommand.run(List.of("sh", "-c", "git -C \"$0\" archive $1 helm/roster | tar -x -C \"$2\"",
				Repository.root().toString(), old.commit(), folder.toString()), Map.of());
		Map<String, Object> values = images(old.name());
		if (tls) {
			values.put("tls.mode", "required");
		}
		Path report = Path.of("target/cluster-" + old.name() + (tls ? "-tls" : "") + "-report.md");
		try (Scene scene = new Scene(settings.orElseThrow(), report)) {
			scene.begin();
			scene.callByTls(tls);
			scene.release().install(folder.resolve("helm/roster").toString(), values);
			scene.cluster().awaitReady();
			Map<String, Map<String, String>> secrets = scene.cluster().secrets();
			Operator operator = new Operator(settings.orElseThrow(), scene.cluster().version());
			List<String> oldImages = runningImages(scene);
			String upgrade = GuideStep.UPGRADE_IMAGES.commands();
			underLoad(scene, "upgrade from " + old.name(), () -> operator.run(upgrade));
			assertThat(scene.cluster().secrets().containsKey("roster-members")).isEqualTo(!tls);
			assertThat(runningImages(scene)).isNotEmpty().doesNotContainAnyElementsOf(oldImages);
			secrets.forEach((name, data) -> assertThat(scene.cluster().secrets().get(name)).containsAllEntriesOf(data));
			underLoad(scene, "rollback to " + old.name(), () -> operator.run(GuideStep.ROLL_BACK.commands()));
			assertThat(runningImages(scene)).hasSameElementsAs(oldImages);
		}
	}

	private static List<String> runningImages(Scene scene) {
		return Stream.of("registry-server", "lock-service")
			.flatMap((part) -> scene.cluster().pods(part).stream())
			.map((pod) -> pod.getStatus().getContainerStatuses().get(0).getImageID())
			.toList();
	}

	private static void underLoad(Scene scene, String what, Runnable change) throws Exception {
		scene.step(what, () -> Scene.gaps(scene.underLoad(what, "", false, () -> {
			change.run();
			scene.cluster().awaitReady();
			return "";
		})));
	}

	private static Map<String, Object> images(String tag) {
		Map<String, Object> values = new HashMap<>(Scene.SHARED_ROOT);
		values.putAll(Map.of("registryServer.image.tag", tag, "lockService.image.tag", tag));
		return values;
	}

}
