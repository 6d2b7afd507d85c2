package io.roster.acceptance.console;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.deque.html.axecore.results.CheckedNode;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.WaitForSelectorState;
import org.awaitility.Awaitility;

/**
 * The console in a window of its own, with a storage of its own.
 */
public final class ConsolePage implements AutoCloseable {

	/** A lock that is held and waited for. */
	static final String QUEUE = "invoices-monthly";

	private static final int WIDE = 1280;

	private static final int HEIGHT = 900;

	/** The console draws a new view in the frame after the address has changed. */
	private static final String GO = """
			(hash) => location.hash === hash || new Promise((drawn) => {
				addEventListener('hashchange', () => requestAnimationFrame(drawn), { once: true });
				location.hash = hash;
			})""";

	private final BrowserContext context;

	private final Page page;

	private final URI server;

	private ConsolePage(BrowserContext context, URI server) {
		this.context = context;
		this.page = context.newPage();
		this.page.setDefaultTimeout(Chromium.BOUND.toMillis());
		this.server = server;
	}

	public static ConsolePage open(Browser browser, URI server) {
		return open(browser, server, new Look("en", ColorScheme.LIGHT, WIDE));
	}

	static ConsolePage open(Browser browser, URI server, Look look) {
		return new ConsolePage(browser.newContext(new Browser.NewContextOptions().setLocale(look.language())
			.setColorScheme(look.scheme())
			.setViewportSize(look.width(), HEIGHT)), server);
	}

	/**
	 * Goes to a view, and waits until nothing is left of the view before it.
	 * @param address such as {@code tree/servers}
	 */
	public ConsolePage go(String address) {
		if (this.page.url().startsWith(this.server.toString())) {
			this.page.evaluate(GO, "#/" + address);
		}
		else {
			this.page.navigate(this.server.resolve("/#/" + address).toString());
		}
		return this;
	}

	/** Goes to a view, and waits until it shows what it has to show. */
	void show(String address) {
		go(address);
		PlaywrightAssertions.assertThat(main().locator("h1")).isVisible();
		PlaywrightAssertions.assertThat(main().locator(".reading")).hasCount(0);
	}

	/**
	 * The views that the navigation leads to, and what is behind them.
	 * @return their addresses
	 */
	List<String> views() {
		return Stream.concat(sections().stream(),
				Stream.of("services/bikesvc", "services/bikesvc?tab=calls", "services/bikesvc?tab=config",
						"services/bikesvc?tab=locks", "services/bikesvc?tab=tasks", "services/bikesvc?tab=events",
						"services?q=127.0.0", "hosts/127.0.0.1", "locks/" + QUEUE, "ensemble/elections",
						"ensemble/simulator", "ensemble/configuration", "tree/servers/bikesvc0000000000",
						"config/bikesvc/ride.price"))
			.toList();
	}

	/** Returns the addresses of the links in the navigation. */
	List<String> sections() {
		Locator links = this.page.locator("header nav a");
		if (!this.page.url().contains("#")) {
			go("");
		}
		// On a phone they are in a menu.
		links.first().waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
		return links.all()
			.stream()
			.map((link) -> Objects.requireNonNull(link.getAttribute("href")).substring("#/".length()))
			.toList();
	}

	public Page page() {
		return this.page;
	}

	Locator main() {
		return this.page.locator("main");
	}

	Locator text(String text) {
		return main().getByText(text);
	}

	Locator button(String name) {
		return this.page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
	}

	/** Returns a tab of a service's page. */
	Locator tab(String name) {
		return main().locator("nav.tabs a").filter(new Locator.FilterOptions().setHasText(name));
	}

	Locator dialog() {
		return this.page.getByRole(AriaRole.DIALOG);
	}

	Locator row(String text) {
		return this.page.getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHasText(text));
	}

	/** Who holds the lock that is looked at. */
	Locator holders() {
		return main().locator("ul.queue > li");
	}

	/** Who waits for it. */
	Locator waiters() {
		return main().locator("ol.queue > li");
	}

	/** Signs in where the server asks for a key. */
	void signIn(String key) {
		this.page.getByLabel("API key or token").fill(key);
		button("Sign in").click();
	}

	/** Presses a button that is part of something. */
	void press(Locator part, String button) {
		part.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(button).setExact(true)).click();
	}

	/**
	 * Opens the menu of a row, and presses one of its buttons. Opens the menu again if it
	 * has closed because the row has moved.
	 */
	void choose(Locator row, String action) {
		Locator item = row.getByRole(AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(action).setExact(true));
		Awaitility.await().pollInSameThread().atMost(Chromium.BOUND).ignoreException(TimeoutError.class).until(() -> {
			if (!item.isVisible()) {
				row.locator("button.row-control").click();
			}
			item.click(new Locator.ClickOptions().setTimeout(Chromium.BOUND.dividedBy(3).toMillis()));
			return true;
		});
	}

	/** Presses the button of a dialog, and waits until the dialog has gone. */
	void agree(String button) {
		press(dialog(), button);
		PlaywrightAssertions.assertThat(dialog()).hasCount(0);
	}

	/** Leaves a mark that a reload would take away. */
	void mark() {
		this.page.evaluate("() => { window.marked = true; }");
	}

	boolean isMarked() {
		return Boolean.TRUE.equals(this.page.evaluate("() => window.marked === true"));
	}

	/**
	 * What axe-core finds in the page as it is that is serious or critical.
	 * @param rules the rules to go by; all of them if there are none
	 * @return a sentence for each finding
	 */
	List<String> findings(String... rules) {
		AxeBuilder axe = new AxeBuilder(this.page);
		return ((rules.length > 0) ? axe.withRules(List.of(rules)) : axe).analyze()
			.getViolations()
			.stream()
			.filter((rule) -> List.of("serious", "critical").contains(rule.getImpact()))
			.map((rule) -> rule.getId() + ": " + rule.getNodes().stream().map(CheckedNode::getHtml).limit(3).toList())
			.toList();
	}

	/**
	 * How wide the page is, in pixels; more than the window's width means that one
	 * scrolls.
	 */
	int width() {
		return ((Number) Objects.requireNonNull(this.page.evaluate("() => document.documentElement.scrollWidth")))
			.intValue();
	}

	@Override
	public void close() {
		this.context.close();
	}

	/**
	 * How it looks.
	 *
	 * @param language en or zh
	 * @param scheme light or dark
	 * @param width in pixels
	 */
	record Look(String language, ColorScheme scheme, int width) {
	}

}
