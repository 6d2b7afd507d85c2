package io.roster.acceptance.console;

import java.nio.file.Path;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import io.roster.acceptance.Http;
import io.roster.ensemble.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.roster.acceptance.console.CallScene.call;
import static org.assertj.core.api.Assertions.assertThat;

/** The console shows who calls whom, and who sees whom failing. */
@Tag("console")
class CallGraphIT {

	private static final String MARKUP = "<img src=x>";

	@Test
	void theConsoleShowsFailuresThatOnlyCallersReport(@TempDir Path folder) throws Exception {
		String nowhere = "http://127.0.0.1:" + FreePorts.next();
		try (CallScene scene = new CallScene(folder, "roster.imports[0].url=" + nowhere,
				"roster.imports[0].services=far");
				Chromium chromium = new Chromium();
				ConsolePage console = ConsolePage.open(chromium.browser(), scene.uri("/"));
				ConsolePage phone = ConsolePage.open(chromium.browser(), scene.uri("/"),
						new ConsolePage.Look("zh", ColorScheme.DARK, 360))) {
			scene.begin();
			console.show("overview");
			assertThat(attention(console)).containsText("from " + nowhere + " fails");
			theFirstPageLeadsToTheSickInstance(console);
			theLastInstanceNamesItsCallers(scene, console);
			theCureAndOtherTroubleAppear(scene, console);
			aShareHasItsLaneAndBothPercentages(scene, console);
			ofManyServicesTheNeighboursAreDrawn(scene, console);
			aPhoneShowsItInChinese(phone);
			aFailingServiceComesFirstWithItsWholeName(scene, console, phone);
		}
	}

	private void theFirstPageLeadsToTheSickInstance(ConsolePage console) {
		assertThat(boxes(console)).hasCount(7);
		assertThat(console.main().locator(".graph .call:has(.sign) title")).hasText(new String[] {
				"consumer calls bikesvc: called instance ejected", "gateway calls bikesvc: called instance ejected" });
		attention(console).locator("li")
			.filter(new Locator.FilterOptions().setHasText("bikesvc 127.0.0.1:8082 is UP, but fails: status 500 since"))
			.locator("a")
			.press("Enter");
		assertThat(console.row(":8082")).containsText("ejected by 3 of 3");
		assertThat(console.row(":8081")).containsText("no ejection reported");
		console.tab("Calls").click();
		assertThat(console.main().locator(".calls li"))
			.containsText(new String[] { "consumer 2 instances ejects an instance of this service",
					"gateway 1 instance", "stock from 3 instances" });
		assertThat(console.findings()).isEmpty();
	}

	private void theLastInstanceNamesItsCallers(CallScene scene, ConsolePage console) throws Exception {
		scene.register("legacy", 8060);
		// A dialog keeps what the page knew when it was opened.
		console.show("overview");
		assertThat(console.main().locator(".gaps")).containsText("The calls of 1 instance are unknown");
		console.show("services/accounts");
		console.choose(console.main().locator("tr[data-instance]"), "Drain");
		assertThat(console.dialog())
			.containsText("Called by: billing (2 instances). The calls of 1 instance are unknown");
		console.agree("Cancel");

		for (int port : new int[] { 8010, 8011 }) {
			scene.report("consumer", port, call("maps", 2, "FAILURES", MARKUP, 8030), call("bikesvc"));
		}
		console.show("services/maps");
		assertThat(console.row(":8030")).containsText(MARKUP + " for");
		console.choose(console.row(":8031"), "Drain");
		assertThat(console.dialog()).containsText("requests to maps may fail. Called by: consumer");
		console.agree("Cancel");
	}

	private void theCureAndOtherTroubleAppear(CallScene scene, ConsolePage console) throws Exception {
		console.show("overview");
		scene.report("bikesvc", 8081, call("stock", 2, "CONNECTION", "refused", 8050, 8051),
				call("accounts", 1, "CONNECTION", "refused", 8040));
		scene.report("billing", 8020, call("invoice", 0, "", ""),
				"{\"service\":\"accounts\",\"instances\":2,\"failing\":[{\"address\":\"127.0.0.1:8040\"}]}");
		scene.report("stock", 8050, call("bikesvc"), call("stock"));
		assertThat(attention(console)).containsText("bikesvc 127.0.0.1:8081 is cut off");
		assertThat(attention(console))
			.containsText("\"invoice\" is called, but has no instance. Affected callers: billing.");
		assertThat(attention(console)).containsText("Requests to accounts fail");
		assertThat(attention(console)).not().containsText(":8082");
		assertThat(console.main().locator(".graph .call")).hasCount(11);
		console.show("services");
		assertThat(console.row("invoice")).containsText("called, but no instance");
	}

	private void aShareHasItsLaneAndBothPercentages(CallScene scene, ConsolePage console) {
		scene.register("stock@canary", 8052);
		Http.put(scene.uri("/api/v1/lanes/canary/share"), "{\"percent\":20}");
		for (String view : new String[] { "services/stock?tab=events", "overview" }) {
			console.show(view);
			assertThat(console.main().locator("ol.events")).containsText("lane canary 0% → 20%");
		}
	}

	private void ofManyServicesTheNeighboursAreDrawn(CallScene scene, ConsolePage console) throws Exception {
		for (int i = 0; i < 150; i++) {
			scene.report(MARKUP + "long".repeat(20) + i, 9000 + i, call("bikesvc"), call("store-" + i % 50));
		}
		Locator centre = console.main().locator(".graph [aria-current]");
		assertThat(console.main().locator(".graph .rest")).hasText("147 more");
		assertThat(boxes(console)).hasCount(10);
		assertThat(console.main().locator("img")).hasCount(0);
		console.main().getByLabel("Callers and calls of").selectOption("billing");
		assertThat(centre).containsText("billing");
		boxes(console).first().press("Enter");
		assertThat(centre).containsText("gateway");
		console.page().keyboard().press("Tab");
		assertThat(centre).isFocused();
		console.show("services/bikesvc?tab=calls");
		console.main().locator(".calls summary").press("Enter");
		assertThat(console.main().getByLabel("Called by").locator("li:visible")).hasCount(153);
	}

	private void aPhoneShowsItInChinese(ConsolePage phone) {
		for (String view : new String[] { "services/bikesvc?tab=calls", "overview" }) {
			phone.show(view);
			assertThat(phone.main().locator(".graph .rest")).hasText("另有 151 个");
			assertThat(phone.width()).isEqualTo(360);
		}
		assertThat(attention(phone)).containsText("被调用的 invoice 没有实例。受影响的调用方：billing。");
		assertThat(phone.findings()).isEmpty();
	}

	private void aFailingServiceComesFirstWithItsWholeName(CallScene scene, ConsolePage console, ConsolePage phone)
			throws Exception {
		String service = "payment-authorization-gateway-europe-001";
		scene.register(service, 8070);
		for (int i = 100; i < 140; i++) {
			scene.report("customer-recommendation-engine-world-" + i, 9100 + i, CallScene.failingCall(service, 75));
		}
		console.show("overview");
		Locator first = attention(console).locator("li").first();
		assertThat(first).containsText("About 75% of the requests to " + service + " fail: status 500 since");
		assertThat(first).containsText("world-100 and at least 19 more.");
		assertThat(attention(phone).locator("li").first()).containsText("的请求约 75% 失败：状态码 500");
		for (ConsolePage page : new ConsolePage[] { console, phone }) {
			assertThat(page.main().locator(".graph [aria-current] strong")).hasText(service);
			assertThat(boxes(page).evaluateAll("all => all.every(box => box.scrollHeight <= box.clientHeight)"))
				.isEqualTo(true);
			page.show("services/" + service + "?tab=calls");
			assertThat(page.main().locator(".failure")).containsText("75%");
		}
		assertThat(console.main().locator(".calls li").first()).containsText("about 75% of its calls fail");
		assertThat(phone.width()).isEqualTo(360);
	}

	private static Locator attention(ConsolePage console) {
		return console.main().locator("ul.attention");
	}

	private static Locator boxes(ConsolePage console) {
		return console.main().locator(".graph .service");
	}

}
