package io.roster.registry.shared.changes;

import io.roster.http.access.Caller;
import io.roster.http.problem.InvalidRequestException;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * Who changes something, and why.
 *
 * @param by the principal of the call, {@link Caller#ANONYMOUS} without credentials
 * @param reason why, {@code null} if the caller gives no reason
 */
public record Author(String by, @Nullable String reason) {

	private static final int MAX_REASON_CHARS = 200;

	/**
	 * Reads who makes a request.
	 * @param request the request
	 * @param reason what the request gives as the reason
	 * @return the author
	 * @throws InvalidRequestException if the reason is too long, or has control
	 * characters
	 */
	public static Author of(HttpServletRequest request, @Nullable String reason) {
		String text = (reason != null) ? reason.strip() : "";
		if (text.length() > MAX_REASON_CHARS || text.chars().anyMatch(Character::isISOControl)) {
			throw new InvalidRequestException("reason",
					"reason is one line of up to %d characters.".formatted(MAX_REASON_CHARS));
		}
		return new Author(Caller.of(request).map(Caller::name).orElse(Caller.ANONYMOUS), text.isEmpty() ? null : text);
	}

}
