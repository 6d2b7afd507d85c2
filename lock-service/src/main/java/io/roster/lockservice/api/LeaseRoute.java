package io.roster.lockservice.api;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.http.problem.InvalidRequestException;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.web.util.UriUtils;

/**
 * The method and the path of a call that acquires, renews or releases a lease.
 *
 * @param type which call it is
 * @param lock the percent-encoded name of the lock; {@code null} below
 * {@code /multi-locks}
 * @param lease the id of the lease, not checked yet; empty if the path has none
 */
record LeaseRoute(Type type, @Nullable String lock, String lease) {

	static final String LEASE = "/api/v1/locks/{lock}/leases/{lease}";

	static final String MULTI_LOCKS = "/api/v1/multi-locks";

	/** Without a semicolon, which PathFirewall refuses in a request. */
	private static final Pattern PATH = Pattern
		.compile("/api/v1/(?:locks/([^/?;]+)/leases|multi-locks)(?:/([^/?;]+)(/renew)?)?");

	/**
	 * Finds the route of a request.
	 * @param path as it was sent, without the context path
	 * @return {@code null} if the request is no lease call
	 */
	static @Nullable LeaseRoute parse(String method, String path) {
		Matcher parts = PATH.matcher(path);
		if (!parts.matches()) {
			return null;
		}
		String lock = parts.group(1);
		String lease = parts.group(2);
		Type type;
		if (parts.group(3) != null) {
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
		return (type != null && type.method.equals(method))
				? new LeaseRoute(type, lock, Objects.requireNonNullElse(lease, "")) : null;
	}

	/** The decoded name of the lock. */
	@Nullable String name() {
		try {
			return (this.lock != null) ? UriUtils.decode(this.lock, StandardCharsets.UTF_8) : null;
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidRequestException("lock",
					"The name of the lock is not percent-encoded: " + this.lock + ".");
		}
	}

	/** The calls, with their paths as the API's description has them. */
	@RequiredArgsConstructor
	enum Type {

		ACQUIRE("PUT", LEASE), RENEW("POST", LEASE + "/renew"), RELEASE("DELETE", LEASE),

		ACQUIRE_SEVERAL("POST", MULTI_LOCKS), RENEW_SEVERAL("POST", MULTI_LOCKS + "/{lease}/renew"),

		RELEASE_SEVERAL("DELETE", MULTI_LOCKS + "/{lease}");

		final String method;

		final String template;

	}

}
