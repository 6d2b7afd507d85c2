package io.roster.ensemble.status;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.roster.ensemble.Clients;
import io.roster.ensemble.DamagedData;
import io.roster.ensemble.FuzzySnapshot;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

@Tag("slow")
class DataComparisonTests {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private long now;

	private int confirmations;

	@Test
	void aReplacedMemberAgreesAndADamagedMemberDiffers(@TempDir Path folder) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, folder, LocalEnsemble.FAST)) {
			DataComparison comparison = comparison(ensemble);
			int id = ensemble.followerIds().get(0);
			DamagedData.writeChecksums(ensemble.connectString());
			ensemble.stop(id);
			ensemble.start(id, true);
			DamagedData.writeChecksums(ensemble.connectString(id));
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isFalse();
			assertThat(this.confirmations).isZero();
			DamagedData.cause(ensemble, folder);
			await().atMost(BOUND).until(() -> comparison.differs(ensemble.status(), BOUND, null));
			int confirmed = this.confirmations;
			this.now += Duration.ofHours(1).toNanos();
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isTrue();
			assertThat(this.confirmations).isEqualTo(confirmed);

			try (ZooKeeper client = Clients.connect(ensemble.connectString())) {
				client.delete("/damaged", -1);
			}
			writeNothing(ensemble, 128);
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isFalse();
		}
	}

	@Test
	@Tag("variant")
	void aDifferenceCountsIfTheNewChecksumsArriveLate(@TempDir Path folder) throws Exception {
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, folder, LocalEnsemble.FAST)) {
			int intact = ensemble.followerIds().get(1);
			DamagedData.cause(ensemble, folder);
			await().atMost(BOUND).until(() -> ensemble.status().members().stream().allMatch(MemberStatus::isServing));
			List<Integer> writes = new ArrayList<>();
			DataComparison comparison = new DataComparison(() -> this.now, writes::add);
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isFalse();
			writeNothing(ensemble, writes.remove(0));
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isTrue();
			ensemble.stop(intact);
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isTrue();
			assertThat(writes).isEmpty();

			// A member that returns may have taken a snapshot.
			ensemble.start(intact, false);
			await().atMost(BOUND).until(() -> ensemble.status().members().stream().allMatch(MemberStatus::isServing));
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isTrue();
			assertThat(writes).hasSize(1);
		}
	}

	@Test
	void theChecksumsAfterAFuzzySnapshotAreNoDifference(@TempDir Path folder) throws Exception {
		FuzzySnapshot.store(folder);
		try (LocalEnsemble ensemble = LocalEnsemble.start(3, folder, LocalEnsemble.FAST)) {
			await().atMost(BOUND).until(() -> ensemble.status().members().stream().allMatch(MemberStatus::isServing));
			DataComparison withoutWrites = new DataComparison(() -> this.now, (count) -> this.confirmations++);
			assertThat(withoutWrites.differs(ensemble.status(), BOUND, null)).isFalse();
			assertThat(withoutWrites.differs(ensemble.status(), BOUND, null)).isFalse();
			assertThat(this.confirmations).as("lost writes are repeated").isEqualTo(2);

			DataComparison comparison = comparison(ensemble);
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isFalse();
			assertThat(comparison.differs(ensemble.status(), BOUND, null)).isFalse();
			assertThat(this.confirmations).isEqualTo(3);
		}
	}

	private DataComparison comparison(LocalEnsemble ensemble) {
		return new DataComparison(() -> this.now, (count) -> {
			this.confirmations++;
			assertThatNoException().isThrownBy(() -> writeNothing(ensemble, count));
		});
	}

	/** Returns when all members have applied the writes. */
	private static void writeNothing(LocalEnsemble ensemble, int count) throws Exception {
		try (ZooKeeper client = Clients.connect(ensemble.connectString())) {
			for (int i = 0; i < count; i++) {
				client.multi(List.of(Op.check("/", -1)), (code, path, context, results) -> {
				}, null);
			}
			client.multi(List.of(Op.check("/", -1)));
		}
		await().atMost(BOUND)
			.until(() -> ensemble.status().members().stream().map(MemberStatus::zxid).distinct().count() == 1);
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
