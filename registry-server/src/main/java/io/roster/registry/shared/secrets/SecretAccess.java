package io.roster.registry.shared.secrets;

import java.util.Objects;
import java.util.function.BinaryOperator;

import io.roster.http.access.ApplicationGrant;
import io.roster.http.access.Caller;
import io.roster.http.access.Role;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.shared.problem.Problem;
import jakarta.servlet.http.HttpServletRequest;
import lombok.AccessLevel;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpMethod;

/**
 * Decides whether the caller of a request gets secrets or masks. An operator gets all
 * secrets, and others get those of their {@link ApplicationGrant}. Both can ask for the
 * best-effort masks of the {@link SecretRule} instead. For all other applications, the
 * {@link ViewerRule} applies, unless the {@link ViewerProperties} turn it off.
 */
@RequiredArgsConstructor(access = AccessLevel.PRIVATE)
public final class SecretAccess {

	/** The description of the field {@code masked}. */
	public static final String MASKED = "True if a value, or a secret in it, is replaced with ******. Missing otherwise";

	/** The access of a viewer. */
	public static final SecretAccess NONE = new SecretAccess(true, true, ApplicationGrant.NONE, null);

	static final String HEADER = "Roster-Secrets";

	/** Replaces the header where a browser cannot send one. */
	private static final String PARAMETER = "secrets";

	private static final String MASK = "mask";

	private static final String SHOW = "show";

	private final boolean masks;

	/** Whether the {@link ViewerRule} applies outside the grant. */
	private final boolean hides;

	/** The applications that the caller may configure. */
	private final ApplicationGrant grant;

	private final @Nullable String wish;

	/**
	 * Returns the access of a request, which is decided once.
	 * @throws InvalidRequestException if the header or the parameter is invalid
	 */
	public static SecretAccess of(HttpServletRequest request) {
		if (request.getAttribute(SecretAccess.class.getName()) instanceof SecretAccess decided) {
			return decided;
		}
		return decide(request, false);
	}

	static SecretAccess decide(HttpServletRequest request, boolean showValuesToViewers) {
		String wish = wishOf(request);
		boolean isOperator = request.isUserInRole(Role.OPERATOR.text());
		ApplicationGrant grant = Caller.of(request).map(Caller::grant).orElse(ApplicationGrant.NONE);
		SecretAccess access = new SecretAccess(MASK.equals(wish) || !isOperator, !isOperator && !showValuesToViewers,
				grant, wish);
		request.setAttribute(SecretAccess.class.getName(), access);
		return access;
	}

	private static @Nullable String wishOf(HttpServletRequest request) {
		String field = HEADER;
		String wish = request.getHeader(HEADER);
		if (wish == null && HttpMethod.GET.matches(request.getMethod())) {
			field = PARAMETER;
			wish = request.getParameter(PARAMETER);
		}
		if (wish != null && !wish.equals(MASK) && !wish.equals(SHOW)) {
			throw new InvalidRequestException(field, "%s is mask or show, and not '%s'.".formatted(field, wish));
		}
		return wish;
	}

	/** Returns this access for a stream, which cannot be refused once it has begun. */
	public SecretAccess forStream() {
		return new SecretAccess(this.masks, this.hides, this.grant, MASK.equals(this.wish) ? MASK : null);
	}

	/** Returns this access for a text that may belong to any application. */
	public SecretAccess withoutGrant() {
		return new SecretAccess(this.masks, this.hides, ApplicationGrant.NONE, this.wish);
	}

	/**
	 * Returns whether the caller gets masks where only the role counts, as in znodes.
	 */
	public boolean masksByRole() {
		return this.masks;
	}

	/** Returns the body of an answer, or the data of an event, as the caller gets it. */
	public @Nullable Object apply(@Nullable Object body) {
		return (this.masks && body instanceof Maskable maskable) ? maskable.maskedFor(this) : body;
	}

	/**
	 * Returns whether the caller gets masks for the secrets of an application.
	 * @param application its name, with or without a profile
	 */
	public boolean masks(String application) {
		return this.masks && (MASK.equals(this.wish) || !this.grant.includes(application));
	}

	/**
	 * Returns whether the caller sees only those values of an application that cannot be
	 * secrets.
	 * @param application its name, with or without a profile
	 */
	public boolean hides(String application) {
		return this.hides && !this.grant.includes(application);
	}

	/** Returns a value as the caller gets it, even if the caller accepts no mask. */
	public String mask(String application, String key, String value) {
		return mask(application, key, value, SecretRule::mask);
	}

	/** Returns a value, which may have been truncated, as {@link #mask} does. */
	public String maskTruncated(String application, String key, String value) {
		return mask(application, key, value, SecretRule::maskTruncated);
	}

	private String mask(String application, String key, String value, BinaryOperator<String> bestEffort) {
		if (hides(application)) {
			return ViewerRule.mask(key, value);
		}
		return masks(application) ? bestEffort.apply(key, value) : value;
	}

	/**
	 * Checks that the caller accepts a mask in the answer.
	 * @param subject the name of the masked thing, for the refusal
	 */
	public void requireMaskAccepted(String subject) {
		if (SHOW.equals(this.wish)) {
			String detail = "%s may contain a secret, so it is shown to the role operator alone.".formatted(subject);
			if (!this.grant.isEmpty()) {
				detail += " These credentials get only the secrets in the configuration of %s."
					.formatted(String.join(", ", this.grant.names()));
			}
			throw Problem.FORBIDDEN.exception(detail);
		}
	}

	/** Returns an earlier and a later value of a property as the caller gets them. */
	public Shown show(String application, String key, @Nullable String before, @Nullable String value) {
		return show(application, key, before, value, SecretRule::mask);
	}

	/** Returns two values, which may have been truncated, as the caller gets them. */
	public Shown showTruncated(String application, String key, @Nullable String before, @Nullable String value) {
		return show(application, key, before, value, SecretRule::maskTruncated);
	}

	private Shown show(String application, String key, @Nullable String before, @Nullable String value,
			BinaryOperator<String> rule) {
		String shownBefore = (before != null) ? mask(application, key, before, rule) : null;
		String shownValue = (value != null) ? mask(application, key, value, rule) : null;
		if (Objects.equals(before, shownBefore) && Objects.equals(value, shownValue)) {
			return new Shown(before, value, null);
		}
		requireMaskAccepted("'" + key + "' of " + application);
		return new Shown(shownBefore, shownValue, true);
	}

	/**
	 * The values of a property as a caller gets them.
	 *
	 * @param before the earlier value, if any
	 * @param value the later value, if any
	 * @param masked {@code true} if one of them is masked, and otherwise {@code null}
	 */
	public record Shown(@Nullable String before, @Nullable String value, @Nullable Boolean masked) {

	}

}
