package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static io.roster.acceptance.chart.Manifests.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** When pods restart, and when a restarted member is ready. */
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Helm is here as a library for Linux on amd64")
@Tag("slow")
class RestartTests {

	/** Nothing can listen on port 0, as behind a Service without ready pods. */
	private static final String NO_READY_MEMBER = "127.0.0.1:0";

	private static final String DELAY = "zookeeper.readinessDelaySeconds";

	@TempDir
	Path folder;

	@Test
	void aNewVersionOfTheChartAloneChangesNoPod() throws IOException {
		Map<String, ?> values = Map.of("zookeeper.observers", 2);
		assertThat(Manifests.withChartVersion("9.9.9", values).pods())
			.containsExactlyElementsOf(Manifests.rendered("roster", "1.33", values).pods().toList());
	}

	@Test
	void aNewMemberWaitsUntilNoOtherMemberIsReadyAndThenStaysReady() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			String member = ensemble.connectString();
			assertThat(isReady(3600, member, member)).isFalse();
			assertThat(isReady(3600, member, NO_READY_MEMBER)).isTrue();
			assertThat(isReady(3600, member, member)).isTrue();
		}
	}

	@Test
	void aNewMemberIsReadyAfterTheDelay() throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(1)) {
			String member = ensemble.connectString();
			assertThat(isReady(1, member, member)).isFalse();
			await().atMost(1, TimeUnit.MINUTES).until(() -> isReady(1, member, member));
		}
	}

	@Test
	void aSingleMemberHasNoDelay() {
		assertThat(probe(Manifests.rendered("roster", "1.33", Map.of("zookeeper.members", 1)))).doesNotContain(DELAY);
	}

	private boolean isReady(int delay, String member, String service) throws Exception {
		String script = probe(Manifests.rendered("roster", "1.33", Map.of(DELAY, delay))).replace("/tmp/", "")
			.replace("127.0.0.1/2181", member.replace(':', '/'))
			.replace("zookeeper.team.svc.cluster.local/2181", service.replace(':', '/'));
		Process process = new ProcessBuilder("bash", "-c", script).directory(this.folder.toFile()).start();
		try {
			assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
			return process.exitValue() == 0;
		}
		finally {
			process.destroyForcibly();
		}
	}

	private static String probe(Manifests manifests) {
		return text(manifests.object("StatefulSet", "zookeeper"), "spec", "template", "spec", "containers", 0,
				"readinessProbe", "exec", "command", 2);
	}

}
