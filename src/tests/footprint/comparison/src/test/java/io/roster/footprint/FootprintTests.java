package io.roster.footprint;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs one application with and without Roster's jars. {@link ReferencePage} must list
 * each difference, and nothing that is no difference. {@link PostProcessors} does the
 * same for internal classes.
 */
@Tag("slow")
class FootprintTests {

	private static final String WITHOUT_ROSTER = "roster-footprint-application";

	private static final String WITH_ROSTER = "roster-footprint-comparison";

	private static final List<String> SWITCHES = List.of("roster.lanes.enabled=false",
			"roster.discovery.failover.enabled=false");

	private static ReferencePage page;

	private static Observations without;

	private static Observations with;

	private static Observations switchedOff;

	@BeforeAll
	static void runTheApplications(@TempDir Path folder) throws Exception {
		page = new ReferencePage();
		try (LocalEnsemble ensemble = LocalEnsemble.start(1); Partner partner = new Partner(folder)) {
			// The partner is no lock service: an application without locks must not need
			// one.
			List<String> addresses = List.of("partner.url=" + partner.url(),
					"roster.locks.client.urls=" + partner.url(),
					"spring.cloud.zookeeper.connect-string=" + ensemble.connectString());
			List<String> withSwitches = Stream.concat(addresses.stream(), SWITCHES.stream()).toList();
			try (ApplicationRun first = new ApplicationRun(WITHOUT_ROSTER, folder, addresses);
					ApplicationRun second = new ApplicationRun(WITH_ROSTER, folder, addresses);
					ApplicationRun third = new ApplicationRun(WITH_ROSTER, folder, withSwitches)) {
				without = first.await();
				with = second.await();
				switchedOff = third.await();
			}
		}
	}

	@Test
	void theApplicationWorksWithoutRoster() {
		assertThat(without.of("failure")).isEmpty();
		assertThat(without.of("behaviour")).containsEntry("trace reaches the partner", "true")
			.containsEntry("@Async in a destroy method", "true");
		assertThat(without.of("bean").values()).noneMatch((type) -> type.contains("io.roster"));
	}

	@Test
	void theApplicationBehavesTheSameWithRoster() {
		for (Observations run : List.of(with, switchedOff)) {
			assertThat(run.differences("behaviour", without))
				.as("Failures: %s%nWithout Roster: %s", run.of("failure"), without.of("behaviour"))
				.isEmpty();
		}
	}

	@Test
	void thePageListsTheBeansWhoseClassChanges() {
		assertListed("Changed beans", changedBeans(with));
	}

	@Test
	void thePageListsThePackagesOfAddedBeans() {
		List<String> packages = page.names("Added beans");
		Collection<String> types = with.added("bean", without).values();
		assertThat(types).allMatch((type) -> packages.stream().anyMatch(type::startsWith));
		assertThat(packages).allMatch((name) -> types.stream().anyMatch((type) -> type.startsWith(name)));
	}

	@Test
	void thePageListsThePrimaryBeans() {
		assertListed("Primary beans", with.differences("primary", without));
	}

	@Test
	void theRunningPostProcessorsAreKnown() {
		assertThat(with.differences("post-processor", without).keySet())
			.containsExactlyInAnyOrderElementsOf(PostProcessors.RUNNING);
	}

	@Test
	void thePostProcessorsThatThisApplicationDoesNotActivateAreKnown() {
		Set<String> inactive = implementationsOf(BeanPostProcessor.class);
		inactive.addAll(implementationsOf(BeanFactoryPostProcessor.class));
		inactive.removeAll(with.of("post-processor").keySet());
		assertThat(inactive).hasSameElementsAs(PostProcessors.OF_OPTIONAL_FEATURES);
	}

	@Test
	void theEnvironmentPostProcessorsAreKnown() {
		assertThat(implementationsOf(EnvironmentPostProcessor.class))
			.hasSameElementsAs(PostProcessors.OF_THE_ENVIRONMENT);
	}

	@Test
	void thePageListsTheDefaultPropertiesWithTheirValues() {
		assertThat(page.values("Default properties")).isEqualTo(with.differences("property", without));
	}

	@Test
	void theApplicationKeepsItsLogLevels() {
		assertThat(with.changed("logger", without)).isEmpty();
		assertThat(page.values("Log levels")).containsAllEntriesOf(with.added("logger", without));
	}

	@Test
	void thePageListsTheDependencies() {
		assertListed("Dependencies", with.differences("jar", without));
	}

	@Test
	void theSwitchesRemoveWhatThePageSays() {
		assertThat(changedBeans(switchedOff).keySet())
			.isEqualTo(Set.copyOf(page.namesLeftBy(SWITCHES, "Changed beans")));
		assertThat(switchedOff.differences("primary", without).keySet())
			.isEqualTo(Set.copyOf(page.namesLeftBy(SWITCHES, "Primary beans")));
		assertThat(switchedOff.differences("post-processor", without).keySet())
			.isEqualTo(Set.copyOf(PostProcessors.LEFT_BY_THE_SWITCHES));
	}

	/** Returns the changed beans by the names that the page uses. */
	private static Map<String, String> changedBeans(Observations run) {
		Map<String, String> beans = new TreeMap<>();
		run.changed("bean", without).forEach((name, type) -> {
			String nameOnPage = name.equals("jobs") ? "@Async" : name.replace("scopedTarget.", "");
			beans.put(nameOnPage, type);
		});
		return beans;
	}

	private static void assertListed(String heading, Map<String, String> differences) {
		assertThat(page.names(heading)).as("The section '%s' lists %s", heading, differences)
			.containsExactlyInAnyOrderElementsOf(differences.keySet());
	}

	private static Set<String> implementationsOf(Class<?> type) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
		scanner.addIncludeFilter(new AssignableTypeFilter(type));
		Set<String> names = new TreeSet<>();
		for (BeanDefinition definition : scanner.findCandidateComponents("io.roster")) {
			names.add(ClassUtils.getShortName(Objects.requireNonNull(definition.getBeanClassName())));
		}
		return names;
	}

}
