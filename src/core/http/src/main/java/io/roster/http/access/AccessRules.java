package io.roster.http.access;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
 * Which calls need which role, and whether a caller has it. The first rule that matches a
 * request counts. Where none does, a {@linkplain HttpMethod safe method} needs a
 * {@link Role#VIEWER}, and every other one an {@link Role#OPERATOR}: what nobody has
 * thought of is closed to nearly everybody. Immutable.
 */
public final class AccessRules {

	private final List<Rule> rules;

	private final List<RequestMatcher> renewals;

	private final List<RequestMatcher> largeBodies;

	private AccessRules(List<Rule> rules, List<RequestMatcher> renewals, List<RequestMatcher> largeBodies) {
		this.rules = rules;
		this.renewals = renewals;
		this.largeBodies = largeBodies;
	}

	/**
	 * The rules before an application adds its own.
	 * @return rules with which looking needs a viewer and changing an operator
	 */
	public static AccessRules defaults() {
		return new AccessRules(List.of(), List.of(), List.of());
	}

	/**
	 * Adds the rules of another API of the same process behind these.
	 * @param other rules for other paths
	 * @return rules for both APIs
	 */
	public AccessRules and(AccessRules other) {
		return new AccessRules(Stream.concat(this.rules.stream(), other.rules.stream()).toList(),
				Stream.concat(this.renewals.stream(), other.renewals.stream()).toList(),
				Stream.concat(this.largeBodies.stream(), other.largeBodies.stream()).toList());
	}

	/**
	 * Adds a rule behind the others.
	 * @param role the least role that is needed
	 * @param method the method of the call
	 * @param path the path of the call, a pattern of Spring MVC's
	 * @return rules with this one at their end
	 */
	public AccessRules require(Role role, HttpMethod method, String path) {
		return require(role, method, path, (request) -> true);
	}

	/**
	 * Adds a rule for some requests of a call behind the others.
	 * @param role the least role that is needed
	 * @param method the method of the call
	 * @param path the path of the call, a pattern of Spring MVC's
	 * @param condition which requests; a body must not be read for it
	 * @return rules with this one at their end
	 */
	public AccessRules require(Role role, HttpMethod method, String path, Predicate<HttpServletRequest> condition) {
		return with(new Rule(role, method + " " + path, new AndRequestMatcher(method(method, path), condition::test)));
	}

	/**
	 * Opens paths to everybody who looks, with credentials or not: pages that have
	 * nothing in them but programs.
	 * @param paths patterns of Spring MVC's
	 * @return rules with these at their end
	 */
	public AccessRules open(String... paths) {
		return open(new OrRequestMatcher(Stream.of(paths).map((path) -> method(HttpMethod.GET, path)).toList()));
	}

	/**
	 * Opens a call to everybody: one by which people get credentials.
	 * @param method the method of the call
	 * @param path the path of the call, a pattern of Spring MVC's
	 * @return rules with this one at their end
	 */
	public AccessRules open(HttpMethod method, String path) {
		return open(method(method, path));
	}

	AccessRules open(RequestMatcher matcher) {
		return with(new Rule(null, "", matcher));
	}

	/** A HEAD is answered by what answers a GET, and so needs the same role. */
	private static RequestMatcher method(HttpMethod method, String path) {
		RequestMatcher exact = PathPatternRequestMatcher.withDefaults().matcher(method, path);
		return method.equals(HttpMethod.GET) ? new OrRequestMatcher(exact, method(HttpMethod.HEAD, path)) : exact;
	}

	/**
	 * Says that a call keeps alive what there is and is repeated all the time, so that
	 * the audit log can leave it out: where it is done, its logger is
	 * {@code io.roster.audit.renewals}.
	 * @param method the method of the call
	 * @param path the path of the call, a pattern of Spring MVC's
	 * @return rules that know this call
	 */
	public AccessRules renewal(HttpMethod method, String path) {
		return and(new AccessRules(List.of(), List.of(method(method, path)), List.of()));
	}

	/**
	 * Says that a call takes a body of any size, because it does not keep it in memory.
	 * @param method the method of the call
	 * @param path the path of the call, a pattern of Spring MVC's
	 * @return rules that know this call
	 */
	public AccessRules largeBody(HttpMethod method, String path) {
		return and(new AccessRules(List.of(), List.of(), List.of(method(method, path))));
	}

	private AccessRules with(Rule rule) {
		return and(new AccessRules(List.of(rule), List.of(), List.of()));
	}

	/** Lets a request pass if its caller has the role that the request needs. */
	AuthorizationResult authorize(@Nullable Caller caller, HttpServletRequest request) {
		Optional<Rule> rule = this.rules.stream().filter((each) -> each.matcher().matches(request)).findFirst();
		Role required = rule.isPresent() ? rule.get().role() : byDefault(request.getMethod());
		return (required != null) ? new Decision(has(caller, required), required) : new AuthorizationDecision(true);
	}

	private static boolean has(@Nullable Caller caller, Role required) {
		return caller != null && caller.role() != null && caller.role().includes(required);
	}

	/**
	 * The least role that a call of the API needs. Some of its requests may need more.
	 * @param method the method of the call
	 * @param path the path of the call, as it was given to {@code require}
	 * @return the role
	 */
	public Role required(HttpMethod method, String path) {
		return this.rules.stream()
			.filter((rule) -> rule.call().equals(method + " " + path))
			.flatMap((rule) -> Stream.ofNullable(rule.role()))
			.min(Comparator.naturalOrder())
			.orElseGet(() -> byDefault(method.name()));
	}

	private static Role byDefault(String method) {
		return ForeignSiteFilter.isSafe(method) ? Role.VIEWER : Role.OPERATOR;
	}

	boolean takesLargeBody(HttpServletRequest request) {
		return this.largeBodies.stream().anyMatch((call) -> call.matches(request));
	}

	boolean isRenewal(HttpServletRequest request) {
		return this.renewals.stream().anyMatch((renewal) -> renewal.matches(request));
	}

	/**
	 * Whether somebody may make a call.
	 *
	 * @param isGranted whether he may
	 * @param required the least role that the call needs
	 */
	record Decision(boolean isGranted, Role required) implements AuthorizationResult {
	}

	/** Without a role, the call is open to everybody. */
	private record Rule(@Nullable Role role, String call, RequestMatcher matcher) {
	}

}
