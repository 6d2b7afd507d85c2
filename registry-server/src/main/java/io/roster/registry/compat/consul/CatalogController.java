package io.roster.registry.compat.consul;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.roster.discovery.directory.Directory;
import io.roster.http.access.Caller;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.compat.consul.ConsulAnswers.Query;
import io.roster.registry.compat.consul.ConsulViews.Entry;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.Hidden;
import jakarta.servlet.http.HttpServletRequest;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Implements Consul's catalog, health and status APIs, which cover the services of all
 * clients. The lists of services, instances, nodes and checks support blocking queries.
 */
@Hidden
@RestController
@RequestMapping("/v1")
@RequiredArgsConstructor
class CatalogController extends ConsulErrors {

	private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

	private final Directory directory;

	private final ConsulQueries queries;

	private final ConsulViews views;

	private final ConsulOverview overview;

	private final ConsulProperties properties;

	/**
	 * Lists the services outside lanes with their tags. A caller without credentials
	 * receives an empty catalog, because the health indicator of a Spring application
	 * sends this request without the application's token. A blocking query without
	 * credentials is rejected with 401.
	 */
	@GetMapping("/catalog/services")
	Object services(HttpServletRequest request) {
		if (Caller.of(request).map(Caller::role).isEmpty()) {
			return ConsulQueries.answerWithoutToken(request);
		}
		MetadataAccess access = MetadataAccess.of(request);
		return this.queries.answer(ConsulIndex.ALL, new Query<>("services", false,
				() -> List.of(this.views.tagsOfServices(access)), (services) -> services, (_) -> true), request);
	}

	/**
	 * Lists the instances of a service that have all requested tags, regardless of their
	 * health. The name is matched ignoring case.
	 */
	@GetMapping("/catalog/service/{name}")
	Object service(@PathVariable String name, HttpServletRequest request) {
		return this.queries.answer(name, new Query<>("catalog", true, entriesOf(name, request),
				this.views::toCatalogJson, createTagFilter(request)), request);
	}

	/**
	 * Lists the nodes of all services outside lanes.
	 */
	@GetMapping("/catalog/nodes")
	Object nodes(HttpServletRequest request) {
		return this.queries.answer(ConsulIndex.ALL,
				new Query<>("nodes", true, this.overview::nodes, this.views::toNodeJson, (_) -> true), request);
	}

	/**
	 * Returns an array that contains only the configured datacenter.
	 */
	@GetMapping("/catalog/datacenters")
	JsonNode datacenters() {
		return JSON.arrayNode().add(this.properties.datacenter());
	}

	/**
	 * Lists the instances of a service that have all requested tags, with their checks.
	 * The name is matched ignoring case.
	 * @param passing a flag that, if present and not false, selects only the instances
	 * whose checks all pass
	 */
	@GetMapping("/health/service/{name}")
	Object health(@PathVariable String name, @RequestParam(required = false) @Nullable String passing,
			HttpServletRequest request) {
		boolean passingOnly = ConsulQueries.isSet(passing);
		Predicate<Entry> hasTags = createTagFilter(request);
		return this.queries.answer(name, new Query<>("health", true, entriesOf(name, request), this.views::toHealthJson,
				(entry) -> hasTags.test(entry) && (!passingOnly || entry.allChecksPass())), request);
	}

	/**
	 * Lists the checks of all instances of a service, in any state.
	 */
	@GetMapping("/health/checks/{name}")
	Object checks(@PathVariable String name, HttpServletRequest request) {
		return this.queries.answer(name, checks(entriesOf(name, request), null), request);
	}

	/**
	 * Lists the checks in the given state, which may be {@code any}, of all services
	 * outside lanes. Responds with 400 to an unknown state.
	 */
	@GetMapping("/health/state/{state}")
	Object state(@PathVariable String state, HttpServletRequest request) {
		HealthCheck.State requiredState = ConsulRegistration.parseState(state);
		if (requiredState == null && !state.equals("any")) {
			throw new InvalidRequestException("state",
					"The state must be any, passing, warning or critical, but is '" + state + "'.");
		}
		MetadataAccess access = MetadataAccess.of(request);
		Supplier<List<Entry>> entries = () -> this.overview.findByCheckState(requiredState)
			.stream()
			.map((entry) -> entry.shownTo(access))
			.toList();
		return this.queries.answer(ConsulIndex.ALL, checks(entries, requiredState), request);
	}

	/**
	 * The role is read at once, because a blocking query is answered on another thread.
	 */
	private Supplier<List<Entry>> entriesOf(String service, HttpServletRequest request) {
		MetadataAccess access = MetadataAccess.of(request);
		return () -> this.views.entriesIgnoringCase(service, access);
	}

	/**
	 * The checks are filtered before serialization, because only a few of them are
	 * critical.
	 */
	private Query<InstanceCheck> checks(Supplier<List<Entry>> entries, HealthCheck.@Nullable State requiredState) {
		Supplier<List<InstanceCheck>> found = () -> entries.get()
			.stream()
			.flatMap((entry) -> entry.checks().stream().map((check) -> new InstanceCheck(entry, check)))
			.filter((each) -> requiredState == null || each.check().state() == requiredState)
			.toList();
		return new Query<>("checks " + requiredState, true, found,
				(each) -> this.views.toCheckJson(each.entry(), each.check()), (_) -> true);
	}

	/**
	 * The tags are read directly from the request, because Spring would split a tag at
	 * its commas.
	 */
	private static Predicate<Entry> createTagFilter(HttpServletRequest request) {
		String[] tags = request.getParameterValues("tag");
		if (tags == null) {
			return (_) -> true;
		}
		List<String> wanted = Stream.of(tags).filter((tag) -> !tag.isEmpty()).toList();
		return (entry) -> wanted.stream().allMatch((tag) -> entry.tags().stream().anyMatch(tag::equalsIgnoreCase));
	}

	/**
	 * Returns this server's address as the leader, or an empty string if the directory is
	 * stale or not loaded. Clients only check whether a leader exists.
	 */
	@GetMapping("/status/leader")
	JsonNode leader(HttpServletRequest request) {
		boolean upToDate = this.directory.loaded() && !this.directory.stale();
		String leader = upToDate ? request.getLocalAddr() + ":8300" : "";
		return JSON.stringNode(leader);
	}

	/**
	 * Responds with 501 to the unsupported parts of Consul's API. Clients would interpret
	 * 404 as a missing key.
	 */
	@RequestMapping(
			path = { "/kv/**", "/session/**", "/txn", "/event/**", "/query/**", "/acl/**", "/connect/**", "/config/**",
					"/agent/connect/**", "/agent/force-leave/**", "/agent/health/**", "/agent/host", "/agent/join/**",
					"/agent/leave", "/agent/maintenance", "/agent/members", "/agent/metrics/**", "/agent/monitor",
					"/agent/reload", "/agent/token/**", "/agent/version", "/catalog/connect/**", "/catalog/deregister",
					"/catalog/gateway-services/**", "/catalog/node/**", "/catalog/node-services/**",
					"/catalog/register", "/coordinate/**", "/discovery-chain/**", "/exported-services",
					"/health/connect/**", "/health/ingress/**", "/health/node/**", "/imported-services", "/internal/**",
					"/operator/**", "/peering/**", "/peerings", "/snapshot", "/status/peers" },
			method = { RequestMethod.GET, RequestMethod.PUT, RequestMethod.POST, RequestMethod.DELETE })
	ResponseEntity<String> others(HttpServletRequest request) {
		return textResponse(HttpStatus.NOT_IMPLEMENTED, "Roster does not offer " + request.getRequestURI()
				+ ": it has services and their health, and no key-value store, sessions, ACLs, events or service mesh.");
	}

	private record InstanceCheck(Entry entry, HealthCheck check) {
	}

}
