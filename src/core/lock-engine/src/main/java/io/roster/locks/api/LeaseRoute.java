package io.roster.locks.api;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.locks.InvalidLockRequestException;
import org.jspecify.annotations.Nullable;

/**
 * The parsed method and path of a call that acquires, renews or releases a lease.
 *
 * @param type the type of the call
 * @param lock the percent-encoded name of the lock, or {@code null} for paths below
 * {@code /multi-locks}
 * @param lease the unvalidated lease id, or an empty string if the path has none
 */
public record LeaseRoute(Type type, @Nullable String lock, String lease) {

	public static final String LEASE = "/api/v1/locks/{lock}/leases/{lease}";

	public static final String MULTI_LOCKS = "/api/v1/multi-locks";

	/**
	 * The pattern of all lease paths. It excludes semicolons, which {@code PathFirewall}
	 * rejects.
	 */
	private static final Pattern PATH = Pattern
		.compile("/api/v1/(?:locks/([^/?;]+)/leases|multi-locks)(?:/([^/?;]+)(/renew)?)?");

	private static final Pattern BROKEN_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2})");

	/**
	 * Determines the route of a request.
	 * @param path the undecoded request path, without the context path
	 * @return the route, or {@code null} if the request is not a lease call
	 */
	public static @Nullable LeaseRoute parse(String method, String path) {
		Matcher parts = PATH.matcher(path);
		if (!parts.matches()) {
			return null;
		}
		String lock = parts.group(1);
		String lease = parts.group(2);
		boolean isRenewal = parts.group(3) != null;
		Type type;
		if (isRenewal) {
			type = (lock != null) ? Type.RENEW : Type.RENEW_SEVERAL;
		}
		else if (lease == null) {
			type = (lock != null) ? null : Type.ACQUIRE_SEVERAL;
		}
		else if (lock != null) {
			type = method.equals(Type.ACQUIRE.method) ? Type.ACQUIRE : Type.RELEASE;
		}
		else {
			type = Type.RELEASE_SEVERAL;
		}
		if (type == null || !type.method.equals(method)) {
			return null;
		}
		return new LeaseRoute(type, lock, Objects.requireNonNullElse(lease, ""));
	}

	/**
	 * Returns the percent-decoded name of the lock, or {@code null} for a multi-lock
	 * route. A plus sign is left unchanged.
	 * @throws InvalidLockRequestException if the percent-encoding is malformed
	 */
	public @Nullable String decodeLockName() {
		if (this.lock == null) {
			return null;
		}
		if (BROKEN_ESCAPE.matcher(this.lock).find()) {
			throw new InvalidLockRequestException("lock",
					"The name of the lock is not percent-encoded: " + this.lock + ".");
		}
		// URLDecoder is meant for HTML forms, and would turn a plus sign into a space.
		return URLDecoder.decode(this.lock.replace("+", "%2B"), StandardCharsets.UTF_8);
	}

	/**
	 * The types of lease calls, with their HTTP methods and OpenAPI path templates.
	 */
	public enum Type {

		ACQUIRE("PUT", LEASE), RENEW("POST", LEASE + "/renew"), RELEASE("DELETE", LEASE),

		ACQUIRE_SEVERAL("POST", MULTI_LOCKS), RENEW_SEVERAL("POST", MULTI_LOCKS + "/{lease}/renew"),

		RELEASE_SEVERAL("DELETE", MULTI_LOCKS + "/{lease}");

		private final String method;

		private final String template;

		Type(String method, String template) {
			this.method = method;
			this.template = template;
		}

		public String method() {
			return this.method;
		}

		public String template() {
			return this.template;
		}

	}

}
