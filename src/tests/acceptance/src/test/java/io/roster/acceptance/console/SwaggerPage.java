package io.roster.acceptance.console;

import java.util.List;
import java.util.Objects;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Swagger UI, as a user operates it. */
final class SwaggerPage implements AutoCloseable {

	private final Page page;

	SwaggerPage(Browser browser, String server) {
		this.page = browser.newPage(new Browser.NewPageOptions().setIgnoreHTTPSErrors(true));
		this.page.setDefaultTimeout(2 * Chromium.BOUND.toMillis());
		this.page.navigate(server + "/swagger-ui.html");
		this.page.locator(".opblock").first().waitFor();
	}

	void selectDocument(String name) {
		this.page.locator("#select").selectOption(name);
		PlaywrightAssertions.assertThat(this.page.locator(".info .title")).containsText(name);
	}

	void authorize(String key) {
		this.page.locator(".auth-wrapper > .authorize").click();
		this.page.locator(".auth-container input").fill(key);
		this.page.locator(".modal-btn.authorize").click();
		this.page.locator(".btn-done").click();
	}

	List<String> operationIds() {
		List<?> ids = (List<?>) this.page.locator(".opblock")
			.evaluateAll("all => all.map(each => each.id.split('-').pop())");
		return Objects.requireNonNull(ids).stream().map(String::valueOf).toList();
	}

	JsonNode execute(String operationId, int status) {
		return execute(tryOut(operationId), status);
	}

	void executeWithId(String operationId, String id, int status) {
		Locator operation = tryOut(operationId);
		Locator input = operation.locator("tr[data-param-name=id] input");
		input.fill(id);
		input.blur();
		execute(operation, status);
	}

	private Locator tryOut(String operationId) {
		Locator operation = this.page.locator(".opblock[id$='-" + operationId + "']");
		operation.locator(".opblock-summary-control").click();
		operation.locator(".try-out__btn").click();
		return operation;
	}

	private JsonNode execute(Locator operation, int status) {
		Response response = this.page.waitForResponse("**/api/v1/**", () -> operation.locator(".execute").click());
		String body = (response.status() != 204) ? response.text() : "";
		assertThat(response.status()).as("%s with %s: %s", response.url(), response.request().postData(), body)
			.isEqualTo(status);
		operation.locator(".opblock-summary-control").click();
		return JsonMapper.shared().readTree(body);
	}

	@Override
	public void close() {
		this.page.close();
	}

}
