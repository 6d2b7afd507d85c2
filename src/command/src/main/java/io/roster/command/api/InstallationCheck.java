package io.roster.command.api;

import java.net.HttpURLConnection;
import java.net.URI;

import io.roster.command.api.Api.Response;
import io.roster.command.terminal.Failure;
import org.jspecify.annotations.Nullable;

/**
 * Compares the installation that a server names in its responses with the one that the
 * user expects.
 *
 * @param expected the expected name, or {@code null} if any server will do
 */
record InstallationCheck(@Nullable String expected) {

	static final String HEADER = "Roster-Installation";

	boolean isEnabled() {
		return this.expected != null;
	}

	/**
	 * Rejects the response to a read if it comes from another installation. An error
	 * without a name passes, because a proxy or the check of the key may have sent it.
	 */
	void rejectOther(URI url, int status, @Nullable String name) {
		boolean isUnknown = name == null && status >= HttpURLConnection.HTTP_MULT_CHOICE;
		if (this.expected == null || this.expected.equals(name) || isUnknown) {
			return;
		}
		String found = (name != null) ? "is the installation '" + name + "'"
				: "states no name. It lacks roster.installation.name, or is older than this command";
		throw new Failure(Failure.REFUSED, "the installation '%s' is expected, but %s://%s %s".formatted(this.expected,
				url.getScheme(), url.getRawAuthority(), found));
	}

	/**
	 * Fails unless the response states the expected name, as a change requires.
	 */
	void requireExpected(Response response) {
		rejectOther(response.url(), response.status(), response.installation());
		if (isEnabled() && response.installation() == null) {
			// Only an error gets here, so this throws.
			response.requireSuccess();
		}
	}

}
