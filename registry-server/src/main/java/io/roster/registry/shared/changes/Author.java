package io.roster.registry.shared.changes;

import io.roster.http.access.Caller;
import io.roster.http.problem.InvalidRequestException;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * The author of a change, and the reason given for it.
 *
 * @param by the name of the caller's principal, or {@link Caller#ANONYMOUS} without
 * credentials
 * @param reason the reason, or {@code null} if the caller gave none
 */
public record Author(String by, @Nullable String reason) {

	private static final int MAX_REASON_CHARS = 200;

	/**
	 * Creates the author from the caller of the given request, or an anonymous author if
	 * the request has no caller.
	 * @param request the request
	 * @param reason the reason given in the request, which is trimmed. A blank reason
	 * counts as none
	 * @return the author
	 * @throws InvalidRequestException if the reason is too long or contains control
	 * characters
	 */
	public static Author of(HttpServletRequest request, @Nullable String reason) {
		String text = (reason != null) ? reason.strip() : "";
		if (text.length() > MAX_REASON_CHARS || text.chars().anyMatch(Character::isISOControl)) {
			throw new InvalidRequestException("reason",
					"reason is one line of up to %d characters.".formatted(MAX_REASON_CHARS));
		}
		String principal = Caller.of(request).map(Caller::name).orElse(Caller.ANONYMOUS);
		String givenReason = text.isEmpty() ? null : text;
		return new Author(principal, givenReason);
	}

}
