package io.roster.acceptance.console;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import io.roster.acceptance.RunningDemo;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * What an operator on call finds in the console after a {@link Night}, with at most two
 * clicks to each answer.
 */
@Tag("console")
class NightIT {

	/**
	 * Waits, and how often something happens, are told with their time after a minute.
	 */
	private static final double LONG_WAIT = Duration.ofSeconds(100).toMillis();

	private static final int SCREEN = 900;

	private static final int PHONE = 360;

	@TempDir
	static Path folder;

	private static RunningDemo demo;

	private static Night night;

	private static Chromium chromium;

	@BeforeAll
	static void start() {
		demo = RunningDemo.start(folder);
		chromium = new Chromium();
		night = new Night(demo, folder);
		night.begin();
	}

	@AfterAll
	static void stop() {
		try (RunningDemo first = demo; Night second = night; Chromium third = chromium) {
			// Each is closed, whatever happens to the other.
		}
	}

	@Test
	void problemsFitOnOneScreenWithTheMostSevereFirst() {
		try (ConsolePage console = open("overview")) {
			Locator lines = console.main().locator("ul.attention > li");
			assertThat(lines.first()).containsText(Night.LOST + ": 0 up since");
			assertThat(lines.nth(1)).containsText("Deadlock:");
			assertThat(lines.filter(containing(Night.FLAPPING + " 127.0.0.1:9793 comes and goes"))).hasCount(1);
			assertThat(
					lines.filter(containing("billing-1 holds " + Night.WAITED_FOR.size() + " locks that others wait")))
				.isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(LONG_WAIT));
			assertThat(lines.first().getByRole(AriaRole.LINK)).hasText("Show service");
			assertThat(lines.filter(containing(Night.FINISHED.get(0)))).hasCount(0);
			assertThat(Objects.requireNonNull(lines.last().boundingBox()).y).isLessThan(SCREEN);
			assertThat(console.main().locator(".figure.bad")).containsText("1with no instance up");
		}
	}

	/** The events of the last hour come before the instances. */
	@Test
	void noServiceIsLostBeforeTheInstancesAreKnown() {
		try (ConsolePage console = open("overview")) {
			assertThat(console.main().locator("ul.attention > li").first()).containsText(Night.LOST);
			Object lostBeforeAndAfter = console.page()
				.evaluate(
						"""
								async () => {
									const model = await import('/assets/model.js?another');
									const now = new Date().toISOString();
									model.applyEvent('activity', { gone: [], changed: [{ id: '1', kind: 'services', subject: ['a'], change: 'LEFT',
										cause: 'LOST', count: 1, since: now, at: now, places: {}, placeCount: 0, minutes: {} }] });
									const before = model.vanishedServices().size;
									model.applyEvent('services', { loaded: true, services: [], stale: false, ageMs: 0 });
									return before + ', ' + model.vanishedServices().size;
								}""");
			assertThat(lostBeforeAndAfter).isEqualTo("0, 1");
		}
	}

	@Test
	void theOverviewLinksToAFlappingInstance() {
		try (ConsolePage console = open("overview")) {
			console.main()
				.locator("ul.attention > li")
				.filter(containing(Night.FLAPPING + " 127.0.0.1:9793 comes and goes"))
				.getByRole(AriaRole.LINK)
				.click();
			assertThat(console.page()).hasURL(Pattern.compile("services/" + Night.FLAPPING + "/127.0.0.1%3A9793"));
			assertThat(console.main().locator("h1")).containsText("comes and goes");
			assertThat(console.main().getByText(Pattern.compile("it left \\d+ times since"))).isVisible();
			assertThat(console.main().locator("dl.bars dt a")).hasText("127.0.0.1:9793");
			assertThat(console.main().locator("ol.events > li").filter(containing("session ended")).nth(1)).isVisible();
		}
	}

	@Test
	void theChartsOfAServiceHaveOneTimeAxisAndNoOutageBeforeTheFirstInstance() {
		try (ConsolePage console = open("services/" + Night.FLAPPING + "?tab=events")) {
			Locator bars = console.main().locator("dl.bars svg");
			assertThat(console.text("instances, at most 2")).isVisible();
			assertThat(bars).hasCount(3);
			assertThat(Objects.requireNonNull(bars.first().boundingBox()).x)
				.isEqualTo(Objects.requireNonNull(bars.last().boundingBox()).x);
			assertThat(bars.nth(1).locator(".gap")).not().hasCount(0);
			assertThat(bars.last().locator(".gap")).hasCount(0);
		}
	}

	@Test
	void aFlappingInstanceDoesNotCountAsAReplacementForADrainedInstance() {
		try (ConsolePage console = open("services/" + Night.FLAPPING)) {
			assertThat(console.text("1 of 2 up")).isVisible();
			Locator unsteady = console.row("127.0.0.1:9793");
			assertThat(unsteady).containsText("comes and goes");
			assertThat(unsteady.locator(".id a")).hasCount(0);
			assertThat(unsteady.locator(".id a")).hasCount(1);
			console.choose(console.row("127.0.0.1:9792"), "Take out of service");
			assertThat(console.dialog()).containsText("It is the only instance of rentals that stays up.");
		}
	}

	@Test
	void aSearchForAnOwnerLeadsToItsPlacesInTheQueues() {
		try (ConsolePage console = open("overview")) {
			console.page().getByLabel("Search by name").fill("billing-3");
			assertThat(console.text("No event matches billing-3.")).isVisible();
			console.page().getByRole(AriaRole.LINK, named("Search the locks for billing-3")).click();
			assertThat(console.row(Night.WAITED_FOR.get(2))).containsText("billing-3: waits, number 2 in the queue");
		}
	}

	@Test
	void aServiceThatLostAllInstancesStaysInTheList() {
		try (ConsolePage console = open("services")) {
			assertThat(console.row(Night.LOST)).containsText("0 up, since");
			assertThat(console.row(Night.LOST)).containsText("last instance lost");
			assertThat(console.row(Night.FINISHED.get(0))).containsText("stopped normally");
			assertThat(console.text("more ended as planned in the last hour")).isVisible();
			assertThat(console.row("bikesvc").getByRole(AriaRole.IMG)).hasCount(1);
		}
	}

	@Test
	void aConfigurationChangeShowsItsAuthorAndLinksToItsHistory() {
		try (ConsolePage console = open("overview")) {
			console.main().getByRole(AriaRole.NAVIGATION).getByText("Configuration").click();
			Locator line = console.main().locator("ol.events > li").first();
			assertThat(line).containsText("2.75 → 27.50");
			assertThat(line).containsText("by ben");
			line.getByRole(AriaRole.LINK).click();
			assertThat(console.button("Roll back to this")).isVisible();
			assertThat(console.row("27.50").last()).containsText("ben · no reason given");
			assertThat(console.text("This server does not ask users to sign in")).isVisible();
			console.go("audit");
			assertThat(console.row("ben")).containsText("ride.price: 2.75 → 27.50");
		}
	}

	@Test
	void anElectionIsShownWithItsCause() {
		try (ConsolePage console = open("ensemble")) {
			Pattern toTheSecond = Pattern
				.compile("the leader until then, stopped answering at \\d\\d:\\d\\d:\\d\\d\\.");
			assertThat(console.main().getByText(toTheSecond)).isVisible();
			assertThat(console.text("back after").first()).isVisible();
		}
	}

	@Test
	void theTimeLineZoomsToTenMinutes() {
		try (ConsolePage console = open("overview")) {
			assertThat(console.main().locator("dl.lanes svg")).hasCount(4);
			console.page().getByRole(AriaRole.LINK, named("Show the ten minutes from")).last().click();
			assertThat(console.page()).hasURL(Pattern.compile("from=\\d+"));
			console.page().getByRole(AriaRole.LINK, named("Show the last hour")).click();
			assertThat(console.page().getByRole(AriaRole.LINK, named("Show the ten minutes from"))).hasCount(7);
		}
	}

	@Test
	void viewsWithIncidentsAreReadableOnAPhoneAndByAScreenReader() {
		try (ConsolePage console = ConsolePage.open(chromium.browser(), demo.uri("registry-server", 0, "/"),
				new ConsolePage.Look("zh", ColorScheme.DARK, PHONE))) {
			for (String view : List.of("overview", "services", "services/" + Night.FLAPPING, "ensemble")) {
				console.show(view);
				assertThat(console.width()).as(view).isLessThanOrEqualTo(PHONE);
				assertThat(console.findings()).as(view).isEmpty();
			}
			console.show("services/" + Night.FLAPPING);
			assertThat(console.main().getByText(Pattern.compile("反复上下线：自 .+ 起下线 \\d+ 次"))).isVisible();
			console.main().locator("button.row-control").first().click();
			assertThat(console.button("摘除流量").first()).isVisible();
		}
	}

	private static ConsolePage open(String address) {
		return ConsolePage.open(chromium.browser(), demo.uri("registry-server", 0, "/")).go(address);
	}

	private static Locator.FilterOptions containing(String text) {
		return new Locator.FilterOptions().setHasText(text);
	}

	private static Page.GetByRoleOptions named(String name) {
		return new Page.GetByRoleOptions().setName(name);
	}

}
