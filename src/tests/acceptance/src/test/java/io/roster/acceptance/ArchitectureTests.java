package io.roster.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The direction of the dependencies between the parts. The classes are imported by path:
 * this module has the applications on no class path.
 */
@Tag("slow")
class ArchitectureTests {

	private static final List<String> MODULES = List.of("src/core/ensemble", "src/core/ssl", "src/core/coordination",
			"src/core/discovery", "src/libraries/discovery-spring-boot-starter", "src/core/locks",
			"src/core/lock-engine", "src/libraries/lock-client", "src/command", "src/libraries/fencing-guard",
			"src/libraries/testing", "src/core/http", "src/server", "src/quickstart", "registry-server", "lock-service",
			"demo-bikesvc", "demo-consumer");

	private static final String[] DOMAIN = { "io.roster.ensemble..", "io.roster.config", "io.roster.coordination..",
			"io.roster.discovery..", "io.roster.locks..", "io.roster.fencing.." };

	private static final String[] STARTERS = { "io.roster.coordination.spring..", "io.roster.discovery.spring..",
			"io.roster.locks.spring..", "io.roster.fencing.spring.." };

	private static final String ROOT = "io.roster.";

	private static final Pattern WAY = Pattern.compile("(?s)<ol>.*?</ol>");

	private static final Pattern CLASS_NAME = Pattern.compile("\\{@code\\s[\\s*]*([A-Z][a-z]\\w+)[.}]");

	/** A method, with or without its class. */
	private static final Pattern METHOD_NAME = Pattern
		.compile("\\{@code\\s[\\s*]*((?:[A-Z]\\w+\\.)?[a-z]\\w*)(?:\\([^)]*\\))?}");

	private static final Pattern SCRIPT_NAME = Pattern.compile("\\{@code\\s[\\s*]*([\\w/-]+\\.js)}");

	private static final Pattern FUNCTION = Pattern.compile("\\bfunction (\\w+)\\(");

	private static final String SCRIPTS = "registry-server/src/main/resources/static/assets";

	/** Parameters and roles of the HTTP API, which look like the names of methods. */
	private static final Set<String> API_WORDS = Set.of("revision", "viewer", "wait");

	/** What other libraries may change in any release. */
	private static final Pattern INTERNALS = Pattern.compile("org\\.apache\\.(coyote|tomcat\\.util\\.net)\\..*"
			+ "|org\\.apache\\.zookeeper\\.(server\\.|ClientCnxn|Testable|common\\.\\w*X509Util).*|(sun|jdk\\.internal)\\..*");

	/** Calls that reach what the compiler would not allow. */
	private static final Pattern REFLECTION = Pattern
		.compile("java\\.lang\\.Class\\.(forName|getDeclared(Field|Method|Constructor)s?)\\(.*"
				+ "|java\\.lang\\.(reflect|invoke)\\.\\w+\\.(setAccessible|trySetAccessible|privateLookupIn)\\(.*"
				+ "|org\\.springframework\\.\\w+\\.(ReflectionUtils|DirectFieldAccessor)\\..*");

	/** The classes that may use internals or reflection, each with its reason. */
	private static final Map<String, String> USERS_OF_INTERNALS = Map.ofEntries(
			entry("command.job.StopSignal", "Java has no public API for signals"),
			entry("coordination.DigestCredentials", "an ACL needs the digest that the server computes"),
			entry("coordination.connection.Elections", "a handle shows its last zxid only to subclasses"),
			entry("coordination.TlsClientConfig", "names the client's socket and its settings for TLS"),
			entry("coordination.handle.JaasLogin", "only ZooKeeper's client knows its default of the FIPS mode"),
			entry("config.spring.beans.BeanComparison", "compares the fields of a user's bean and its copy"),
			entry("config.spring.beans.BeanMethods", "finds the methods that build a user's bean"),
			entry("config.spring.beans.CopiedProperties", "copies a user's field that has no getter"),
			entry("config.spring.beans.GatewayTrial", "reads how a rate limiter binds its arguments"),
			entry("config.spring.beans.Injections", "finds the placeholders in the annotations of a user's bean"),
			entry("config.spring.beans.OldCopies", "finds the field in which a user's bean holds a property"),
			entry("config.spring.beans.Rebinder", "finds out whether a user's bean holds threads or connections"),
			entry("discovery.spring.loadbalancer.redirect.ClientPair",
					"repeats a user's calls of setters on a second client"),
			entry("discovery.spring.loadbalancer.feign.FailoverFeignClient", "reads settings that have no getter"),
			entry("discovery.spring.loadbalancer.feign.FeignLibrary", "finds the client inside a user's wrapper"),
			entry("discovery.spring.proxy.SubclassProxies", "checks that a class has a constructor for a subclass"),
			entry("ensemble.CatchUpWatch", "only the phases of the server show that a leader has reached initLimit"),
			entry("ensemble.EmbeddedMember", "reports the errors of a member's configuration"),
			entry("ensemble.EpochMigration", "repairs the epoch files that earlier releases have changed"),
			entry("ensemble.GuardedTransactionLog", "the server goes on with a torn log after a write error"),
			entry("ensemble.MemberCertificates", "the server takes its check of certificates as a subclass"),
			entry("ensemble.MemberConnections", "a standalone server accepts clients before it has a database"),
			entry("ensemble.MemberRun", "runs ZooKeeper's server"),
			entry("ensemble.MemberStorage", "deletes old snapshots with the server's own code"),
			entry("ensemble.MemberTls", "names the server's settings for TLS"),
			entry("ensemble.RunningMember", "passes the parsed configuration to the server"),
			entry("ensemble.SharedJvm", "reads the configuration of members that share a JVM"),
			entry("ensemble.admission.DataFolder", "reads a member's data with the server's own code"),
			entry("ensemble.admission.InstallationMarks", "reads the znodes of a member that has no quorum"),
			entry("http.problem.UnreadableBody", "reads the example in the annotation of a request's field"),
			entry("http.access.PlainPort", "a second connector has no setter for its address"),
			entry("http.stream.ProbedHttpProtocol",
					"Tomcat neither sees that a waiting client has left, nor closes idle connections to make room"),
			entry("locks.spring.HibernateVersionCheck", "finds a user's locked methods before their beans exist"),
			entry("locks.spring.persistence.EntityCandidates", "finds the entities in the fields of a user's argument"),
			entry("locks.spring.withlock.method.CallGraph", "follows a user's calls through private methods"),
			entry("locks.spring.withlock.method.NameTemplate",
					"checks that a user's class has the field that a template names"),
			entry("locks.spring.withlock.TestTransactions",
					"spring-test has no public way to tell a test's transaction from the application's"),
			entry("locks.spring.withlock.WithLockPostProcessor", "finds a user's private methods, to refuse them"),
			entry("lockservice.QuickReconnects", "the client's pause before a reconnect has no setting"),
			entry("quickstart.DemoTether", "starts a main class by its name, and handles signals"),
			entry("registry.ensemble.backup.LogContinuity", "reads zxids and file names as the server writes them"),
			entry("registry.ensemble.backup.MemberArchive", "reads a member's snapshots with the server's own code"),
			entry("registry.ensemble.embedded.MemberLogin", "names the server's login module"),
			entry("testing.MockedCuratorCustomizerFactory", "finds the mocks in the annotations of a user's test"));

	private static JavaClasses product;

	private static JavaClasses tests;

	@BeforeAll
	static void readTheClasses() {
		product = read("target/classes");
		tests = read("target/test-classes");
	}

	private static JavaClasses read(String folder) {
		List<Path> folders = Stream.concat(MODULES.stream(), Stream.of("src/tests/acceptance"))
			.map((module) -> Repository.root().resolve(module).resolve(folder))
			.filter(Files::isDirectory)
			.toList();
		return new ClassFileImporter().importPaths(folders);
	}

	@Test
	void everyModuleWasRead() {
		for (String module : MODULES) {
			assertThat(product).as(module)
				.anyMatch((type) -> type.getSource().orElseThrow().getUri().getPath().contains("/" + module + "/"));
		}
	}

	@Test
	void theDomainIsFreeOfSpring() {
		noClasses().that(isInTheDomain())
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.springframework..", "lombok..")
			.check(product);
	}

	/** All others send their requests through the package {@code coordination.znode}. */
	@Test
	void onlyTheListedPackagesUseTheZooKeeperClass() {
		noClasses().that()
			.resideOutsideOfPackages(ROOT + "coordination..", ROOT + "ensemble", ROOT + "testing")
			.should()
			.dependOnClassesThat()
			.haveFullyQualifiedName("org.apache.zookeeper.ZooKeeper")
			.check(product);
	}

	/**
	 * It can end the JVM, so a server that runs inside another program must not use it.
	 */
	@Test
	void exactlyTheMainMethodsOfTheServersRunAServerProcess() {
		assertThat(product.get(ROOT + "http.process.ServerProcess").getMethodCallsToSelf())
			.filteredOn((call) -> call.getName().equals("run"))
			.map((call) -> call.getOriginOwner().getSimpleName() + "." + call.getOrigin().getName())
			.containsExactlyInAnyOrder("RosterServer.main", "RegistryServerApplication.main",
					"LockServiceApplication.main");
	}

	/** The JDK's timer thread would keep the class loader of an undeployed WAR. */
	@Test
	void librariesDoNotStartTheTimerOfTheJdk() {
		noClasses().that()
			.resideInAnyPackage(ROOT + "coordination..", ROOT + "discovery..", ROOT + "config..",
					ROOT + "locks.client..", ROOT + "locks.spring..", ROOT + "locks.shedlock..")
			.should()
			.accessTargetWhere(DescribedPredicate.describe("it is a timeout of CompletableFuture",
					(access) -> access.getTarget()
						.getFullName()
						.matches(".*CompletableFuture\\.(orTimeout|completeOnTimeout|delayedExecutor)\\(.*")))
			.check(product);
	}

	@Test
	void onlyTheNamedClassesUseTheInternalsOfOtherLibraries() {
		assertThat(product.stream()
			.filter(ArchitectureTests::usesInternals)
			.map((type) -> type.getName().substring(ROOT.length()).replaceFirst("\\$.*", ""))
			.distinct()).containsExactlyInAnyOrderElementsOf(USERS_OF_INTERNALS.keySet());
	}

	private static boolean usesInternals(JavaClass type) {
		return type.getDirectDependenciesFromSelf()
			.stream()
			.anyMatch((dependency) -> INTERNALS.matcher(dependency.getTargetClass().getName()).matches())
				|| type.getAccessesFromSelf()
					.stream()
					.anyMatch((access) -> REFLECTION.matcher(access.getTarget().getFullName()).matches());
	}

	@Test
	void packagesUseOnlyWhatTheirListAllows() throws IOException {
		Map<String, Set<String>> allowed = packageTable();
		Map<String, Set<String>> unknown = new TreeMap<>();
		for (JavaClass type : product) {
			Set<String> used = type.getDirectDependenciesFromSelf()
				.stream()
				.map((dependency) -> dependency.getTargetClass().getPackageName())
				.filter((name) -> name.startsWith(ROOT) && !name.equals(type.getPackageName()))
				.filter((name) -> !allowed.getOrDefault(type.getPackageName(), Set.of()).contains(name))
				.collect(Collectors.toCollection(TreeSet::new));
			if (!used.isEmpty()) {
				unknown.put(type.getName(), used);
			}
		}
		assertThat(unknown).as("package-uses.txt does not allow this").isEmpty();
		assertThat(allowed.keySet())
			.isEqualTo(product.stream().map(JavaClass::getPackageName).collect(Collectors.toSet()));
	}

	/** By package, the packages that it may use. */
	private static Map<String, Set<String>> packageTable() throws IOException {
		Map<String, Set<String>> table = new TreeMap<>();
		try (InputStream list = ArchitectureTests.class.getResourceAsStream("package-uses.txt")) {
			new String(list.readAllBytes(), StandardCharsets.UTF_8).lines()
				.filter((line) -> !line.startsWith("#"))
				.map((line) -> line.split(":", 2))
				.forEach((parts) -> table.put(ROOT + parts[0], names(parts[1])));
		}
		return table;
	}

	/** The numbered steps in {@code package-info.java}. */
	@Test
	void walkthroughsNameOnlyExistingClasses() throws IOException {
		Set<String> existing = product.stream().map(JavaClass::getSimpleName).collect(Collectors.toSet());
		assertThat(WAY.matcher(packageInfos())
			.results()
			.flatMap((way) -> CLASS_NAME.matcher(way.group()).results())
			.map((name) -> name.group(1))).hasSizeGreaterThan(30).allMatch(existing::contains);
	}

	/**
	 * A method without a class must belong to a class or a script that the same
	 * walkthrough names.
	 */
	@Test
	void walkthroughsNameOnlyExistingMethods() throws IOException {
		List<String> named = new ArrayList<>();
		List<String> missing = new ArrayList<>();
		for (String way : WAY.matcher(packageInfos()).results().map(MatchResult::group).toList()) {
			Set<String> existing = methodsOf(findAll(CLASS_NAME, way));
			existing.addAll(functionsOf(findAll(SCRIPT_NAME, way)));
			for (String name : findAll(METHOD_NAME, way)) {
				named.add(name);
				if (!existing.contains(name) && !API_WORDS.contains(name)) {
					missing.add(name);
				}
			}
		}
		assertThat(named).hasSizeGreaterThan(15);
		assertThat(missing).as("methods that the classes and scripts of their walkthrough lack").isEmpty();
	}

	/** Returns the name of each method twice: with its class, and without. */
	private static Set<String> methodsOf(List<String> classNames) {
		Set<String> names = new TreeSet<>();
		for (JavaClass type : product) {
			if (classNames.contains(type.getSimpleName())) {
				for (JavaMethod method : type.getMethods()) {
					names.add(method.getName());
					names.add(type.getSimpleName() + "." + method.getName());
				}
			}
		}
		return names;
	}

	private static Set<String> functionsOf(List<String> scripts) throws IOException {
		Set<String> names = new TreeSet<>();
		for (String script : scripts) {
			names.addAll(findAll(FUNCTION, Files.readString(Repository.root().resolve(SCRIPTS).resolve(script))));
		}
		return names;
	}

	private static List<String> findAll(Pattern pattern, String text) {
		return pattern.matcher(text).results().map((match) -> match.group(1)).toList();
	}

	private static String packageInfos() throws IOException {
		StringBuilder texts = new StringBuilder();
		for (String module : MODULES) {
			try (Stream<Path> files = Files.walk(Repository.root().resolve(module).resolve("src/main/java"))) {
				for (Path file : files.filter((each) -> each.endsWith("package-info.java")).toList()) {
					texts.append(Files.readString(file));
				}
			}
		}
		return texts.toString();
	}

	private static Set<String> names(String words) {
		return Pattern.compile("\\S+")
			.matcher(words)
			.results()
			.map((name) -> ROOT + name.group())
			.collect(Collectors.toSet());
	}

	/** By package, the libraries that it must not use. */
	@ParameterizedTest
	@CsvSource(delimiter = ':', value = { "io.roster.ensemble..: org.apache.curator..",
			"io.roster.locks.client..: org.apache.zookeeper.. org.apache.curator..",
			// Jackson 3 needs newer annotations than those of Spring Boot 3.5.
			"io.roster.locks.client..: tools.jackson.databind.. com.fasterxml.jackson..",
			"io.roster.http..: org.apache.zookeeper.. org.apache.curator..", "io.roster.fencing..: org.apache.." })
	void packagesDoNotUseForbiddenLibraries(String user, String libraries) {
		noClasses().that()
			.resideInAPackage(user)
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage(libraries.split(" "))
			.check(product);
	}

	@Test
	void onlyTheStoreOfTheLocksSpeaksToZooKeeper() {
		noClasses().that()
			.resideInAnyPackage("io.roster.locks", "io.roster.locks.queue", "io.roster.locks.lease",
					"io.roster.locks.watch", "io.roster.locks.deadlock", "io.roster.locks.audit",
					"io.roster.locks.replica")
			.should()
			.dependOnClassesThat(resideInAPackage("org.apache.zookeeper..").and(not(simpleName("PathUtils"))))
			.check(product);
	}

	/**
	 * An executor never runs a repeated task again that has thrown, and nobody notices.
	 */
	@Test
	void noErrorEndsARepeatedTask() {
		List<JavaCodeUnit> starts = product.stream()
			// It starts no task. The application's scheduler must see the errors.
			.filter((type) -> !type.getSimpleName().equals("DueTimeScheduler"))
			.flatMap((type) -> type.getCodeUnits().stream())
			.filter((unit) -> unit.getMethodCallsFromSelf()
				.stream()
				.anyMatch((call) -> call.getName().matches("scheduleWithFixedDelay|scheduleAtFixedRate")))
			.toList();
		assertThat(starts).map((start) -> start.getOwner().getSimpleName())
			.contains("Coordination", "ProbedHttpProtocol", "TaskThread", "TimerThreads");
		assertThat(starts).allMatch((start) -> catchesErrors(start, 2));
	}

	/** Whether a method, or one that it calls, catches every error. */
	private static boolean catchesErrors(JavaCodeUnit unit, int depth) {
		return unit.getTryCatchBlocks()
			.stream()
			.flatMap((block) -> block.getCaughtThrowables().stream())
			.anyMatch((caught) -> caught.isEquivalentTo(Error.class) || caught.isEquivalentTo(Throwable.class))
				|| (depth > 0 && Stream
					.concat(unit.getMethodCallsFromSelf().stream(), unit.getMethodReferencesFromSelf().stream())
					.flatMap((used) -> used.getTarget().resolveMember().stream())
					.anyMatch((used) -> catchesErrors(used, depth - 1)));
	}

	@Test
	void packagesHaveNoCycles() {
		slices().matching("io.roster.(**)").should().beFreeOfCycles().check(product);
		slices().matching("io.roster.registry.(*)..").should().beFreeOfCycles().check(product);
	}

	@Test
	void theClassesOfTheMirrorHaveNoCycles() {
		Set<String> packages = Set.of(ROOT + "coordination", ROOT + "coordination.read");
		SliceAssignment topLevelClasses = new SliceAssignment() {

			@Override
			public SliceIdentifier getIdentifierOf(JavaClass type) {
				if (!packages.contains(type.getPackageName())) {
					return SliceIdentifier.ignore();
				}
				return SliceIdentifier.of(type.getName().replaceFirst("\\$.*", ""));
			}

			@Override
			public String getDescription() {
				return "the top-level classes of " + packages;
			}

		};
		slices().assignedFrom(topLevelClasses).should().beFreeOfCycles().check(product);
	}

	@Test
	void everyPackageIsNullMarked() {
		classes().that()
			.areTopLevelClasses()
			.should()
			.resideInAPackage("io.roster..")
			.andShould(com.tngtech.archunit.lang.conditions.ArchConditions.be(inANullMarkedPackage()))
			.check(product);
	}

	@Test
	void noTestSleeps() {
		noClasses().should().callMethod(Thread.class, "sleep", long.class).check(tests);
		noClasses().should().callMethod(java.util.concurrent.TimeUnit.class, "sleep", long.class).check(tests);
	}

	private static DescribedPredicate<JavaClass> isInTheDomain() {
		return DescribedPredicate.describe("are in the domain",
				(type) -> JavaClass.Predicates.resideInAnyPackage(DOMAIN).test(type)
						&& !JavaClass.Predicates.resideInAnyPackage(STARTERS).test(type));
	}

	private static DescribedPredicate<JavaClass> inANullMarkedPackage() {
		return DescribedPredicate.describe("in a @NullMarked package",
				(type) -> type.getPackage().isAnnotatedWith("org.jspecify.annotations.NullMarked"));
	}

}
