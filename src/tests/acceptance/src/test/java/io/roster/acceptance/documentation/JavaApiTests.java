package io.roster.acceptance.documentation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.properties.HasModifiers;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.roster.acceptance.JavaApi;
import io.roster.acceptance.Repository;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The list of the Java API has all types that the manual leads a user to. */
@Tag("slow")
class JavaApiTests {

	private static final String MANUAL = "README.*\\.md|src/docs/.*\\.md";

	/** These pages name internal classes, or what a release has removed. */
	private static final String OTHER_PAGES = "src/docs/.*/(measurements|upgrade)\\.md";

	private static final Pattern QUALIFIED_NAME = Pattern.compile("io\\.roster(\\.[a-z]+)+\\.([A-Z]\\w+|\\*)");

	private static final Pattern CODE_SPAN = Pattern.compile("`[^`\\n]+`");

	/** Not the first word of a quoted message, nor a part of a header's name. */
	private static final Pattern SIMPLE_NAME = Pattern.compile("(?<![\\w.-])[A-Z]\\w+(?![\\w-]| [a-z])");

	private static Set<String> listed;

	private static JavaClasses libraries;

	@BeforeAll
	static void readTheListAndTheClasses() throws IOException {
		Path root = Repository.root();
		listed = JavaApi.types(root);
		libraries = new ClassFileImporter()
			.importPaths(JavaApi.MODULES.stream().map((module) -> root.resolve(module + "/target/classes")).toList());
	}

	@Test
	void listedTypesExistAndArePublic() {
		assertThat(listed).allMatch((name) -> libraries.contain(name) && isAccessible(libraries.get(name)));
	}

	@Test
	void theManualAndTheSamplesImportOnlyListedTypes() throws IOException {
		List<Path> files = new ArrayList<>(SourceFiles.in(Repository.root().resolve("src/samples")));
		pagesForUsers().forEach((page) -> files.add(page.file()));
		Set<String> used = new TreeSet<>();
		for (Path file : files) {
			// This encoding also reads a binary file.
			used.addAll(findAll(QUALIFIED_NAME, Files.readString(file, StandardCharsets.ISO_8859_1)));
		}
		assertThat(used).contains("io.roster.locks.spring.WithLock").isSubsetOf(listed);
	}

	@Test
	void theManualNamesOnlyListedTypes() throws IOException {
		Set<String> words = new HashSet<>();
		for (Page page : pagesForUsers()) {
			findAll(CODE_SPAN, page.text()).forEach((code) -> words.addAll(findAll(SIMPLE_NAME, code)));
		}
		Set<String> named = libraries.stream()
			.filter((type) -> type.isTopLevelClass() && isAccessible(type) && words.contains(type.getSimpleName()))
			.map(JavaClass::getName)
			.collect(Collectors.toSet());
		assertThat(named).contains("io.roster.locks.client.TaskScope").isSubsetOf(listed);
	}

	@Test
	void theSignaturesOfListedTypesHaveOnlyListedTypes() {
		Set<String> reached = libraries.stream()
			.filter((type) -> isAccessible(type) && listed.contains(topLevelName(type)))
			.flatMap((type) -> typesInSignatures(type).stream())
			.map(JavaApiTests::topLevelName)
			.filter((name) -> name.startsWith("io.roster."))
			.collect(Collectors.toSet());
		assertThat(reached).contains("io.roster.coordination.Subscription").isSubsetOf(listed);
	}

	private static Set<JavaClass> typesInSignatures(JavaClass type) {
		Set<JavaClass> types = new HashSet<>();
		type.getSuperclass().ifPresent((parent) -> types.addAll(parent.getAllInvolvedRawTypes()));
		type.getInterfaces().forEach((parent) -> types.addAll(parent.getAllInvolvedRawTypes()));
		for (JavaMember member : type.getMembers()) {
			if (isAccessible(member)) {
				types.addAll(member.getAllInvolvedRawTypes());
				if (member instanceof JavaCodeUnit code) {
					types.addAll(code.getExceptionTypes());
				}
			}
		}
		return types;
	}

	private static boolean isAccessible(HasModifiers element) {
		Set<JavaModifier> modifiers = element.getModifiers();
		return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
	}

	private static String topLevelName(JavaClass type) {
		return type.getName().replaceFirst("\\$.*", "");
	}

	private static List<Page> pagesForUsers() throws IOException {
		return Page.all().stream().filter((page) -> {
			String name = Repository.name(page.file());
			return name.matches(MANUAL) && !name.matches(OTHER_PAGES);
		}).toList();
	}

	private static List<String> findAll(Pattern pattern, String text) {
		return pattern.matcher(text).results().map(MatchResult::group).toList();
	}

}
