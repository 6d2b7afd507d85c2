package io.roster.registry.instances.calls;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.roster.registry.instances.calls.CallsView.State;
import io.roster.registry.shared.reports.ReportData;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What one instance reports on its calls. All texts and lists are bounded.
 *
 * @param caller the instance
 * @param created the czxid of the znode
 * @param calls each service once
 * @param truncated whether calls or ejections are missing
 */
record CallReport(Caller caller, long created, List<Call> calls, boolean truncated) {

	/** For the calls, and for the ejections of all calls together. */
	static final int MOST_ENTRIES = 200;

	static final int LONGEST_TEXT = 300;

	private static final long LONGEST_MILLIS = Duration.ofDays(3650).toMillis();

	static @Nullable CallReport of(ReportData data) {
		JsonNode json = data.json();
		Caller caller = new Caller(text(json, "application"), text(json, "instance"));
		if (!data.isOfCalls() || caller.application().isEmpty()) {
			return null;
		}
		Map<String, Call> calls = new HashMap<>();
		int room = MOST_ENTRIES;
		for (JsonNode call : entries(json.path("calls"), "service", MOST_ENTRIES)) {
			String service = text(call, "service");
			Map<Target, Ejected> ejected = new HashMap<>();
			for (JsonNode each : entries(call.path("ejected"), "address", Math.max(0, room))) {
				ejected.put(new Target(service, text(each, "address")), new Ejected(caller,
						text(each, "cause").equals("CONNECTION"), text(each, "reason"), since(each, data)));
			}
			room -= call.path("ejected").size();
			calls.put(service,
					new Call(service, call.path("instances").intValue(Integer.MAX_VALUE),
							call.path("idle").asBoolean(false) && ejected.isEmpty(), !call.path("failing").isEmpty(),
							Map.copyOf(ejected), failed(call, data)));
		}
		return new CallReport(caller, data.stat().getCzxid(), List.copyOf(calls.values()),
				room < 0 || calls.size() < json.path("calls").size() || json.path("truncated").asBoolean(false));
	}

	private static FailedRequests failed(JsonNode call, ReportData data) {
		if (call.path("idle").asBoolean(false)) {
			return FailedRequests.UNKNOWN;
		}
		JsonNode failed = call.path("failed");
		if (failed.isObject()) {
			return FailedRequests.of(failed.path("percent").intValue(0), text(failed, "reason"), since(failed, data));
		}
		// 0.1.0-preview.4 reports no share. Its ejections alone may come from one event.
		JsonNode failing = call.path("failing");
		int faults = failing.size() + call.path("ejected").size();
		boolean allFail = !failing.isEmpty() && faults >= call.path("instances").intValue(Integer.MAX_VALUE);
		if (allFail) {
			return FailedRequests.of(100, text(failing.path(0), "reason"), since(failing.path(0), data));
		}
		return FailedRequests.UNKNOWN;
	}

	private static Instant since(JsonNode entry, ReportData data) {
		long age = Math.max(0, Math.min(entry.path("forMs").longValue(0), LONGEST_MILLIS));
		return Instant.ofEpochMilli(data.stat().getMtime() - age);
	}

	private static List<JsonNode> entries(JsonNode list, String key, int most) {
		return list.valueStream().limit(most).filter((entry) -> !text(entry, key).isEmpty()).toList();
	}

	private static String text(JsonNode parent, String field) {
		return Objects.requireNonNullElse(ReportData.text(parent.path(field), LONGEST_TEXT), "");
	}

	/** The calls that say something about the health of their services. */
	List<Call> active() {
		return this.calls.stream().filter((call) -> !call.idle()).toList();
	}

	Map<Target, Ejected> ejected() {
		Map<Target, Ejected> all = new HashMap<>();
		this.calls.forEach((call) -> all.putAll(call.ejected()));
		return all;
	}

	record Caller(String application, String instance) {
	}

	record Target(String service, String address) {
	}

	record Ejected(Caller caller, boolean unreachable, String reason, Instant since) {
	}

	record Call(String service, int instances, boolean idle, boolean failing, Map<Target, Ejected> ejected,
			FailedRequests failed) {

		State state() {
			if (this.instances == 0) {
				return State.NO_INSTANCE;
			}
			if (this.failing) {
				return State.FAILING;
			}
			return this.ejected.isEmpty() ? State.WELL : State.EJECTED;
		}

		boolean reachesNobody() {
			return this.ejected.values().stream().filter(Ejected::unreachable).count() >= this.instances;
		}

	}

}
