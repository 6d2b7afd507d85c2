package io.roster.locks.client;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

import io.roster.locks.InvalidLockRequestException;
import io.roster.locks.LockNames;
import org.apache.zookeeper.common.PathUtils;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** The client has no ZooKeeper, but its users can check names by ZooKeeper's rules. */
class LockNamesTests {

	@Test
	void checksANameWithoutOtherJars() throws Exception {
		URL[] jars = { LockNames.class.getProtectionDomain().getCodeSource().getLocation() };
		try (URLClassLoader loader = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader())) {
			Class<?> names = loader.loadClass(LockNames.class.getName());
			assertThat(names.getMethod("checkLock", String.class).invoke(null, "orders")).isEqualTo("orders");
		}
	}

	@Test
	void rejectsTheNamesThatZooKeeperRejects() {
		List.of(".", "..", "...", ".a", "..a", "a..", "\n", "a\uD83D\uDE00").forEach(this::assertSameResult);
		for (int character = 0; character <= Character.MAX_VALUE; character++) {
			if (character != '/') {
				assertSameResult("a" + (char) character);
			}
		}
	}

	private void assertSameResult(String name) {
		Throwable expected = catchThrowable(() -> PathUtils.validatePath("/" + name));
		Throwable actual = catchThrowable(() -> LockNames.checkLock(name));
		if (expected == null) {
			assertThat(actual).isNull();
		}
		else {
			assertThat(actual).isInstanceOf(InvalidLockRequestException.class)
				.hasMessageEndingWith(expected.getMessage());
		}
	}

}
