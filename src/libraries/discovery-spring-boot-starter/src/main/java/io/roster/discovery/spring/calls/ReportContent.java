package io.roster.discovery.spring.calls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.roster.discovery.balance.Ejection.Cause;
import io.roster.discovery.balance.Symptom;
import io.roster.discovery.spring.calls.CalledServices.Called;
import io.roster.discovery.spring.calls.FailedShare.Figure;

import org.springframework.boot.json.JsonWriter;

/**
 * The content of one report. The manual's page about znodes has the format. All times are
 * nanoseconds.
 *
 * @param caller this application
 * @param edges the called services. Those with trouble come first, and survive a cut
 * @param truncated whether names of services are missing
 */
record ReportContent(Caller caller, List<Edge> edges, boolean truncated) {

	private static final int MOST_SERVICES = 200;

	private static final int MOST_FAULTS = 100;

	ReportContent {
		edges = edges.stream().sorted(Comparator.comparing(Edge::isWell)).toList();
	}

	/** Returns the part of the content whose change is worth a write. */
	Object news() {
		return List.of(this.caller, this.truncated, this.edges.stream().map(Edge::news).toList());
	}

	String toJson(long now) {
		List<Object> calls = new ArrayList<>();
		int room = MOST_FAULTS;
		for (Edge edge : this.edges.subList(0, Math.min(this.edges.size(), MOST_SERVICES))) {
			// A service with faults keeps one, or it would look well.
			calls.add(edge.fields(Math.max(room, 1), now));
			room -= edge.faults().size();
		}
		boolean isCut = this.truncated || room < 0 || this.edges.size() > MOST_SERVICES;
		return JsonWriter.standard()
			.writeToString(Map.of("application", this.caller.application(), "instance", this.caller.instance(), "calls",
					calls, "truncated", isCut));
	}

	/** This application. */
	record Caller(String application, String instance) {
	}

	/** The calls to one service. */
	record Edge(String service, int instances, boolean idle, Figure failed, List<Fault> faults) {

		static Edge of(String service, Called called, int listed, List<Fault> faults, long now) {
			Figure failed = called.share.current(now);
			boolean idle = faults.isEmpty() && failed.percent() == 0 && called.isIdle(now);
			return new Edge(service, Math.max(listed, called.foreign ? 1 : 0), idle, failed, faults);
		}

		private boolean isWell() {
			return this.instances > 0 && this.faults.isEmpty() && this.failed.percent() == 0;
		}

		/** A new instance must not make all its callers write. */
		private Object news() {
			return List.of(this.service, this.idle, this.failed.percent(), this.instances == this.faults.size(),
					this.faults.stream()
						.map((fault) -> List.of(fault.address(), fault.symptom().ejected(), fault.symptom().cause()))
						.toList());
		}

		private Map<String, Object> fields(int mostFaults, long now) {
			List<Object> ejected = new ArrayList<>();
			List<Object> failing = new ArrayList<>();
			for (Fault fault : this.faults.stream().limit(mostFaults).toList()) {
				List<Object> list = fault.symptom().ejected() ? ejected : failing;
				list.add(fault.fields(now));
			}
			Map<String, Object> failures = new HashMap<>(Map.of("percent", this.failed.percent()));
			if (this.failed.percent() > 0) {
				failures.put("reason", this.failed.reason());
				failures.put("forMs", TimeUnit.NANOSECONDS.toMillis(now - this.failed.since()));
			}
			return Map.of("service", this.service, "instances", this.instances, "idle", this.idle, "failed", failures,
					"ejected", ejected, "failing", failing);
		}

	}

	/** An instance that fails. */
	record Fault(String address, Symptom symptom, boolean grpc) {

		private Map<String, Object> fields(long now) {
			return Map.of("address", this.address, "cause", this.symptom.cause().name(), "reason", reason(), "forMs",
					TimeUnit.NANOSECONDS.toMillis(now - this.symptom.since()));
		}

		private String reason() {
			if (this.grpc) {
				return "gRPC errors";
			}
			if (this.symptom.cause() == Cause.CONNECTION) {
				return "no connection";
			}
			return (this.symptom.status() > 0) ? String.valueOf(this.symptom.status()) : "no answer";
		}

	}

}
