package io.roster.discovery.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class SnapshotFileTests {

	@Test
	void keepsEveryComponentOfAnInstance(@TempDir Path folder) throws IOException {
		InstanceVersion instance = new InstanceVersion(Samples.of(Instance.class), 7);
		SnapshotFile file = new SnapshotFile(folder.resolve("snapshot"), new InstanceParser("/servers", "/services"));
		file.write(ServiceIndex.notLoaded().with(instance), Instant.EPOCH);
		assertThat(file.read()).isEqualTo(new SnapshotFile.Content(List.of(instance), Instant.EPOCH));
	}

}
