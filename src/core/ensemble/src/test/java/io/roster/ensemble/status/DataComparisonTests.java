package io.roster.ensemble.status;

import java.nio.file.Path;
import java.time.Duration;

import io.roster.ensemble.DamagedData;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class DataComparisonTests {

	@Test
	@Tag("slow")
	void aReplacedMemberAgreesAndADamagedMemberDiffers(@TempDir Path folder) throws Exception {
		Duration bound = Duration.ofSeconds(30);
		DataComparison comparison = new DataComparison(System::nanoTime);
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, folder, LocalEnsemble.FAST)) {
			int id = ensemble.followerIds().get(0);
			DamagedData.writeChecksums(ensemble.connectString());
			ensemble.stop(id);
			ensemble.start(id, true);
			DamagedData.writeChecksums(ensemble.connectString(id));
			assertThat(comparison.differs(ensemble.status(), bound, null)).isFalse();
			DamagedData.cause(ensemble, folder);
			await().atMost(bound).until(() -> comparison.differs(ensemble.status(), bound, null));
		}
	}

	@Test
	void onlyTheNewestCommonChecksumsOfOneVersionCount() {
		assertThat(differs("3.9.6", "80: 7\n100: 8\n")).isTrue();
		assertThat(differs("3.8.6", "80: 7\n100: 8\n")).isFalse();
		assertThat(differs("3.9.6", "80: 7\n100: 8\n180: 3\n")).isFalse();
		assertThat(differs("3.9.6", "180: 7\n200: 8\n")).isFalse();
		assertThat(differs("3.9.6", "hash is not executed because it is not in the whitelist.\n")).isFalse();
	}

	private static boolean differs(String version, String answer) {
		return DataComparison.Checksums.parse("3.9.6", "80: 1\n100: 2\n180: 3\n")
			.differFrom(DataComparison.Checksums.parse(version, answer));
	}

}
