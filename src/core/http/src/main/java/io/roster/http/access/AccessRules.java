package io.roster.http.access;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.http.guard.ForeignSiteFilter;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpMethod;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationResult;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.AndRequestMatcher;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * An immutable list of rules that determine the role that a request requires.
 * <p>
 * The first matching rule applies. If no rule matches, a {@linkplain HttpMethod safe
 * method} requires {@link Role#VIEWER} and any other method requires
 * {@link Role#OPERATOR}, so an endpoint that was overlooked is still protected.
 */
public final class AccessRules {

	private final List<Rule> rules;

	private final List<RequestMatcher> routineCalls;

	private final List<RequestMatcher> largeBodies;

	private AccessRules(List<Rule> rules, List<RequestMatcher> routineCalls, List<RequestMatcher> largeBodies) {
		this.rules = rules;
		this.routineCalls = routineCalls;
		this.largeBodies = largeBodies;
	}

	/**
	 * Returns the default rules, to which an application adds its own.
	 * @return rules that require a viewer for reading and an operator for changes
	 */
	public static AccessRules defaults() {
		return new AccessRules(List.of(), List.of(), List.of());
	}

	/**
	 * Returns a copy to which the rules, routine calls and body size exemptions of
	 * another API in the same process are appended.
	 * @param other the rules for other paths
	 * @return the combined rules
	 */
	public AccessRules and(AccessRules other) {
		return new AccessRules(Stream.concat(this.rules.stream(), other.rules.stream()).toList(),
				Stream.concat(this.routineCalls.stream(), other.routineCalls.stream()).toList(),
				Stream.concat(this.largeBodies.stream(), other.largeBodies.stream()).toList());
	}

	/**
	 * Appends a rule that requires a role for an endpoint.
	 * @param role the minimum role
	 * @param method the HTTP method
	 * @param path the Spring MVC path pattern
	 * @return a copy with the new rule
	 */
	public AccessRules require(Role role, HttpMethod method, String path) {
		return require(role, method, path, (_) -> true);
	}

	/**
	 * Appends a rule that requires a role for those requests to an endpoint that match a
	 * condition.
	 * @param role the minimum role
	 * @param method the HTTP method
	 * @param path the Spring MVC path pattern
	 * @param condition the condition, which must not read the request body
	 * @return a copy with the new rule
	 */
	public AccessRules require(Role role, HttpMethod method, String path, Predicate<HttpServletRequest> condition) {
		return with(new Rule(role, method + " " + path,
				new AndRequestMatcher(createMatcher(method, path), condition::test), false));
	}

	/**
	 * Appends a rule that requires an operator, or an {@link ApplicationGrant} that
	 * includes the path variable {@code application}. Without this variable, any grant is
	 * sufficient, and the endpoint must call {@link Caller#mayConfigure} itself.
	 * @param method the HTTP method
	 * @param path the Spring MVC path pattern
	 * @return a copy with the new rule
	 */
	public AccessRules requireOperatorOrGrant(HttpMethod method, String path) {
		return with(new Rule(Role.OPERATOR, method + " " + path, createMatcher(method, path), true));
	}

	/**
	 * Permits GET and HEAD requests to the given paths, with or without credentials.
	 * Intended for static pages that contain no data.
	 * @param paths the Spring MVC path patterns
	 * @return a copy with the new rule appended
	 */
	public AccessRules permitAll(String... paths) {
		return permitAll(
				new OrRequestMatcher(Stream.of(paths).map((path) -> createMatcher(HttpMethod.GET, path)).toList()));
	}

	/**
	 * Permits requests to an endpoint without credentials. Intended for endpoints through
	 * which users obtain credentials.
	 * @param method the HTTP method
	 * @param path the Spring MVC path pattern
	 * @return a copy with the new rule appended
	 */
	public AccessRules permitAll(HttpMethod method, String path) {
		return permitAll(createMatcher(method, path));
	}

	/**
	 * Returns a copy with an appended rule that opens the matching requests to everyone.
	 */
	AccessRules permitAll(RequestMatcher matcher) {
		return with(new Rule(null, "", matcher, false));
	}

	/**
	 * A matcher for GET also matches HEAD, which has the same handler and so requires the
	 * same role.
	 */
	private static RequestMatcher createMatcher(HttpMethod method, String path) {
		RequestMatcher exact = PathPatternRequestMatcher.withDefaults().matcher(method, path);
		if (method.equals(HttpMethod.GET)) {
			return new OrRequestMatcher(exact, createMatcher(HttpMethod.HEAD, path));
		}
		return exact;
	}

	/**
	 * Marks an endpoint as routine. Its successful calls are audited only at DEBUG, with
	 * the logger {@code io.roster.audit.routine}, unless they set the
	 * {@link AuditLog#changeFlag}.
	 * @param method the HTTP method
	 * @param path the Spring MVC path pattern
	 * @return a copy with the endpoint marked
	 */
	public AccessRules routine(HttpMethod method, String path) {
		return and(new AccessRules(List.of(), List.of(createMatcher(method, path)), List.of()));
	}

	/**
	 * Exempts an endpoint from the body size limit. The endpoint must not keep the body
	 * in memory.
	 * @param method the HTTP method
	 * @param path the Spring MVC path pattern
	 * @return a copy with the exemption
	 */
	public AccessRules largeBody(HttpMethod method, String path) {
		return and(new AccessRules(List.of(), List.of(), List.of(createMatcher(method, path))));
	}

	private AccessRules with(Rule rule) {
		return and(new AccessRules(List.of(rule), List.of(), List.of()));
	}

	/**
	 * Grants access if the request is open to everyone or the caller has the required
	 * role or grant.
	 */
	AuthorizationResult authorize(@Nullable Caller caller, HttpServletRequest request) {
		Rule rule = findRule(request);
		Role required = (rule != null) ? rule.role() : defaultRole(request.getMethod());
		if (required == null) {
			return new AuthorizationDecision(true);
		}
		if (rule != null && rule.acceptsGrant() && caller != null && hasGrant(caller)) {
			String application = rule.matcher().matcher(request).getVariables().get("application");
			return new Decision(application == null || caller.mayConfigure(application), required, application);
		}
		return new Decision(hasRole(caller, required), required, null);
	}

	private @Nullable Rule findRule(HttpServletRequest request) {
		for (Rule rule : this.rules) {
			if (rule.matcher().matches(request)) {
				return rule;
			}
		}
		return null;
	}

	private static boolean hasGrant(Caller caller) {
		return caller.role() != null && !caller.grant().isEmpty();
	}

	private static boolean hasRole(@Nullable Caller caller, Role required) {
		return caller != null && caller.role() != null && caller.role().includes(required);
	}

	/**
	 * Returns the minimum role for an endpoint, ignoring {@code permitAll} rules.
	 * Individual requests may require a higher role.
	 * @param method the HTTP method
	 * @param path the path pattern, exactly as it was passed to {@code require}
	 * @return the lowest role among the endpoint's rules, or the default role for the
	 * method
	 */
	public Role minimumRole(HttpMethod method, String path) {
		return this.rules.stream()
			.filter((rule) -> rule.call().equals(method + " " + path))
			.flatMap((rule) -> Stream.ofNullable(rule.role()))
			.min(Comparator.naturalOrder())
			.orElseGet(() -> defaultRole(method.name()));
	}

	private static Role defaultRole(String method) {
		return ForeignSiteFilter.isSafeMethod(method) ? Role.VIEWER : Role.OPERATOR;
	}

	/**
	 * Returns whether the request's endpoint is exempt from the body size limit.
	 */
	boolean takesLargeBody(HttpServletRequest request) {
		return this.largeBodies.stream().anyMatch((call) -> call.matches(request));
	}

	boolean isRoutine(HttpServletRequest request) {
		return this.routineCalls.stream().anyMatch((call) -> call.matches(request));
	}

	/**
	 * The result of a role check.
	 *
	 * @param isGranted whether access is granted
	 * @param required the minimum role that the request requires
	 * @param application the application that the caller's grant was checked for, if any
	 */
	record Decision(boolean isGranted, Role required, @Nullable String application) implements AuthorizationResult {
	}

	/**
	 * The role that matching requests require. A {@code null} role permits everyone.
	 */
	private record Rule(@Nullable Role role, String call, RequestMatcher matcher, boolean acceptsGrant) {
	}

}
