package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.output.incompatible.IncompatibleErrorOutput;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.RecordComponentVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * An application that compiles with the libraries of a release compiles and runs with
 * this build's.
 */
@Tag("upgrade")
@Tag("compatibility")
class ApiCompatibilityIT {

	/** The packages that src/docs/reference/compatibility.md declares public. */
	static final List<String> PACKAGES = List.of("io.roster.coordination", "io.roster.discovery",
			"io.roster.discovery.directory", "io.roster.discovery.registration", "io.roster.discovery.spring",
			"io.roster.discovery.spring.registration", "io.roster.fencing", "io.roster.locks", "io.roster.locks.client",
			"io.roster.locks.shedlock", "io.roster.locks.spring", "io.roster.testing");

	/** The classes of other packages that the same page declares public. */
	private static final List<String> CLASSES = List.of("io.roster.discovery.spring.lane.CurrentLane");

	private static final List<String> LIBRARIES = List.of("src/core/coordination", "src/core/discovery",
			"src/libraries/discovery-spring-boot-starter", "src/libraries/fencing-guard", "src/core/locks",
			"src/libraries/lock-client", "src/libraries/testing");

	/**
	 * Classes and members whose change breaks no program, although it is reported,
	 * separated by semicolons, such as {@code io.roster.locks.client.HeldLock#isHeld()}.
	 */
	// Only the package can name the interface around these two.
	private static final String HARMLESS = "io.roster.discovery.registration.NodeLocation$Curator;"
			+ "io.roster.discovery.registration.NodeLocation$Sequential;"
			// The attribute has a default, so no use of the annotation needs it.
			+ "io.roster.locks.spring.WithLock#returnsUnlockedWork();"
			// These constructors are package-private in all releases.
			+ "io.roster.discovery.spring.lane.CurrentLane#CurrentLane(java.lang.String);"
			+ "io.roster.testing.TestServices#TestServices("
			+ "io.roster.discovery.registration.Registrar,io.roster.discovery.directory.Directory);"
			+ "io.roster.testing.TestConfig#TestConfig(org.apache.curator.framework.CuratorFramework,java.lang.String);"
			+ "io.roster.discovery.spring.registration.InstanceAddress#InstanceAddress("
			+ "org.springframework.core.env.Environment,java.util.function.Function)";

	@ParameterizedTest
	@MethodSource("io.roster.acceptance.upgrade.Release#tested")
	void noChangeBreaksApplications(Release release) throws IOException, InterruptedException {
		assumeTrue(Build.knowsTheRelease(), "This checkout has no history");
		Options options = Options.newDefault();
		options.setErrorOnBinaryIncompatibility(true);
		options.setErrorOnSourceIncompatibility(true);
		options.setIgnoreMissingClasses(true);
		options.addIncludeFromArgument(Optional.of(String.join(";", PACKAGES)), true);
		options.addIncludeFromArgument(Optional.of(String.join(";", CLASSES)), true);
		options.addExcludeFromArgument(Optional.of(HARMLESS), false);
		JarArchiveComparator comparator = new JarArchiveComparator(JarArchiveComparatorOptions.of(options));
		// All libraries together, because a class may move from one to another.
		new IncompatibleErrorOutput(options, comparator.compare(archives(Build.of(release)), archives(Build.present())),
				comparator)
			.generate();
	}

	/** japicmp accepts both changes, although they break patterns and switches. */
	@Test
	void recordsKeepTheirComponentsAndSealedTypesTheirSubtypes() throws IOException, InterruptedException {
		assumeTrue(Build.knowsTheRelease(), "This checkout has no history");
		Map<String, List<String>> released = shapes(Build.of(Release.last()));
		assertThat(released).containsKeys("io.roster.discovery.Instance", "io.roster.locks.AcquireResult");
		assertThat(shapes(Build.present())).containsAllEntriesOf(released);
	}

	private static Map<String, List<String>> shapes(Build build) throws IOException {
		Map<String, List<String>> shapes = new TreeMap<>();
		for (String module : LIBRARIES) {
			try (JarFile jar = new JarFile(build.jar(module).toFile())) {
				for (JarEntry entry : Collections.list(jar.entries())) {
					if (entry.getName().endsWith(".class")) {
						addShape(new ClassReader(jar.getInputStream(entry)), shapes);
					}
				}
			}
		}
		return shapes;
	}

	private static void addShape(ClassReader type, Map<String, List<String>> shapes) {
		String name = type.getClassName().replace('/', '.');
		if (!Modifier.isPublic(type.getAccess()) || !PACKAGES.contains(ClassUtils.getPackageName(name))) {
			return;
		}
		type.accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public @Nullable RecordComponentVisitor visitRecordComponent(String component, String descriptor,
					@Nullable String signature) {
				shapes.computeIfAbsent(name, (key) -> new ArrayList<>()).add(component);
				return null;
			}

			@Override
			public void visitPermittedSubclass(String subtype) {
				List<String> subtypes = shapes.computeIfAbsent(name, (key) -> new ArrayList<>());
				subtypes.add(subtype);
				Collections.sort(subtypes);
			}

		}, ClassReader.SKIP_CODE);
	}

	private static List<JApiCmpArchive> archives(Build build) {
		return LIBRARIES.stream()
			.map((module) -> new JApiCmpArchive(build.jar(module).toFile(), build.name()))
			.toList();
	}

}
