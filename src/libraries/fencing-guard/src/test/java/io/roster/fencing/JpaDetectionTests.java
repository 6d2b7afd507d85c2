package io.roster.fencing;

import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

import jakarta.persistence.EntityManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

class JpaDetectionTests {

	@Test
	void jpaIsDetectedWithoutClassFiles() throws Exception {
		assertThat(
				detectsJpaWith(EntityManager.class, EntityManagerHolder.class, TransactionSynchronizationManager.class))
			.isTrue();
	}

	@Test
	void springAndJpaAreOptional() throws Exception {
		assertThat(detectsJpaWith()).isFalse();
		assertThat(detectsJpaWith(EntityManager.class)).isFalse();
		assertThat(detectsJpaWith(EntityManagerHolder.class, TransactionSynchronizationManager.class)).isFalse();
	}

	private static boolean detectsJpaWith(Class<?>... libraries) throws Exception {
		try (LoaderWithoutResources loader = new LoaderWithoutResources()) {
			loader.addLibraryOf(FencedRow.class);
			List.of(libraries).forEach(loader::addLibraryOf);
			Field detected = loader.loadClass(FencedRow.class.getName()).getDeclaredField("HAS_SPRING_JPA");
			detected.setAccessible(true);
			return detected.getBoolean(null);
		}
	}

	/** Like a native image, this loader has classes, but not their files. */
	private static final class LoaderWithoutResources extends URLClassLoader {

		LoaderWithoutResources() {
			super(new URL[0], getPlatformClassLoader());
		}

		void addLibraryOf(Class<?> type) {
			addURL(type.getProtectionDomain().getCodeSource().getLocation());
		}

		@Override
		public @Nullable URL findResource(String name) {
			return null;
		}

	}

}
