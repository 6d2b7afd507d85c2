package io.roster.registry.ensemble.backup;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class SnapshotReaderTests {

	@Test
	@EnabledOnOs(OS.LINUX)
	void aFileWithADamagedGzipHeaderIsClosed(@TempDir Path folder) throws IOException {
		Path file = Files.write(folder.resolve("backup"), new byte[] { 0x1f, (byte) 0x8b, 0 }).toRealPath();
		assertThatIOException().isThrownBy(() -> SnapshotReader.open(file));
		for (File descriptor : new File("/proc/self/fd").listFiles()) {
			assertThat(descriptor.getCanonicalPath()).isNotEqualTo(file.toString());
		}
	}

}
