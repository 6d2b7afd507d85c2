package io.roster.discovery.spring.calls;

import java.util.ArrayList;
import java.util.List;

import io.roster.discovery.balance.Candidate;
import io.roster.discovery.balance.History;
import io.roster.discovery.balance.LeastRequests;
import io.roster.discovery.balance.Playback;
import io.roster.discovery.spring.calls.ReportContent.ReportingApplication;
import io.roster.discovery.spring.calls.ReportContent.CallSummary;
import io.roster.discovery.spring.calls.ReportContent.Fault;

import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Plays a history, and makes the starter's report of it. It needs the starter's package.
 */
public final class SimulatedCaller {

	private static final ServiceInstance INSTANCE = new DefaultServiceInstance("one", "bikes", "host", 1, false);

	/** The symptoms come from the balancers of the playback instead. */
	private final LeastRequests<ServiceInstance> unusedBalancer = new LeastRequests<>(Candidate::of, null,
			(instance, ejection) -> {
			});

	private final CalledServices services = new CalledServices(() -> this.now);

	private final History history;

	private final Playback playback;

	private long now;

	private Object news = List.of();

	private String written = "";

	private int writes;

	public SimulatedCaller(History history) {
		this.history = history;
		this.playback = Playback.withRoster(history);
	}

	/** Plays until the given second, and returns the data that the znode then has. */
	public String reportAt(int second) {
		int counted = results().size();
		this.playback.playUntil(second);
		for (Playback.Result result : results().subList(counted, results().size())) {
			this.now = (long) (result.at() * 1e9);
			this.services.recordSent(INSTANCE, this.unusedBalancer, false);
			this.services.recordResult(INSTANCE, result.failed(), result.reply().status());
		}
		this.now = this.playback.nanos();
		ReportContent content = new ReportContent(new ReportingApplication("rider", "host:2"), edges(), false);
		if (!content.changeKey().equals(this.news)) {
			this.news = content.changeKey();
			this.written = content.toJson(this.now);
			this.writes++;
		}
		return this.written;
	}

	private List<CallSummary> edges() {
		List<Fault> faults = new ArrayList<>(faults(this.history.home, this.playback.home));
		faults.addAll(faults(this.history.reserve, this.playback.reserve));
		int listed = this.history.home.size() + this.history.reserve.size();
		return this.services.current()
			.values()
			.stream()
			.map((called) -> CallSummary.of("bikes", called, listed, faults, this.now))
			.toList();
	}

	private static List<Fault> faults(List<History.Server> servers, LeastRequests<History.Server> balancer) {
		return servers.stream()
			.flatMap((server) -> balancer.symptom(server)
				.map((symptom) -> new Fault(server.name, symptom, false))
				.stream())
			.toList();
	}

	public List<Playback.Result> results() {
		return this.playback.results;
	}

	public int writes() {
		return this.writes;
	}

}
