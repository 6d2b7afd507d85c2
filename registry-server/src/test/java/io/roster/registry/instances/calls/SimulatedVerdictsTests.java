package io.roster.registry.instances.calls;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.roster.discovery.balance.History;
import io.roster.discovery.balance.History.Fault;
import io.roster.discovery.balance.History.Server;
import io.roster.discovery.balance.Playback.Result;
import io.roster.discovery.spring.calls.SimulatedCaller;
import io.roster.registry.instances.lane.FindingScope;
import io.roster.registry.shared.reports.ReportData;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Feeds random histories through the load balancer, the report and the verdicts, and
 * compares the verdicts with what really happened. All times are seconds.
 */
@Tag("slow")
class SimulatedVerdictsTests {

	private static final int HISTORIES = Integer.getInteger("histories", 300);

	private static final List<Moment> moments = new ArrayList<>();

	@BeforeAll
	static void play() {
		for (int seed = 0; seed < HISTORIES; seed++) {
			History history = History.random(seed);
			SimulatedCaller caller = new SimulatedCaller(history);
			boolean wasNamed = false;
			for (int second = 3; second <= 120; second += 3) {
				CallsView view = judge(caller.reportAt(second));
				wasNamed |= !view.failures().isEmpty();
				moments.add(new Moment(seed, history, caller.results(), second, view, caller.writes(), wasNamed));
			}
		}
	}

	@AfterAll
	static void release() {
		moments.clear();
	}

	@Test
	void aClearFailureIsNamedWithinTwelveSeconds() {
		check((at) -> at.failsThroughout(12, 0.6, 5), Moment::namesService);
	}

	@Test
	void aModerateFailureIsNamedWithinAMinute() {
		check((at) -> at.failsThroughout(60, 0.3, 10), Moment::namesService);
	}

	@Test
	void aBackgroundOfErrorsRaisesNoAlarm() {
		check((at) -> at.share(60, 0) > 0 && at.share(60, 0) <= 0.05 && at.share(15, 0) <= 0.05,
				(at) -> !at.namesService());
	}

	@Test
	void theAlarmEndsWhenRequestsSucceedAgain() {
		check((at) -> at.wasNamed && at.hasRecovered(), (at) -> !at.namesService());
	}

	@Test
	void aHealthyServiceCausesNoVerdictEvenIfOneRequestIsDroppedEverywhere() {
		check(Moment::isHealthy,
				(at) -> at.view.calls().stream().allMatch((call) -> call.state() == CallsView.State.WELL));
	}

	@Test
	void aHealthyServiceCausesNoWritesAfterTheStart() {
		// The report without calls, the first call, and the end of idleness.
		check(Moment::isHealthy, (at) -> at.writes <= 3);
	}

	@Test
	void onlyAnInstanceWithAFaultIsNamed() {
		check((at) -> at.hasOnlyFaultsOfInstances() && !at.view.ejections().isEmpty(),
				(at) -> at.history.home.stream()
					.filter(at::names)
					.allMatch((server) -> server.fault != Fault.NONE && server.during.from() < at.second));
	}

	@Test
	void anInstanceThatKeepsFailingRequestsIsNotMissed() {
		check((at) -> at.history.home.stream().anyMatch(at::keepsFailing),
				(at) -> at.view.calls().get(0).state() != CallsView.State.WELL);
	}

	@Test
	void theCallerOfOneServiceIsNeverBlamed() {
		check((at) -> true, (at) -> at.view.cutOff().isEmpty());
	}

	private static void check(Predicate<Moment> situation, Predicate<Moment> expected) {
		List<Moment> matching = moments.stream().filter(situation).toList();
		assertThat(matching.size()).as("moments in this situation").isGreaterThan(10);
		List<Moment> wrong = matching.stream().filter(expected.negate()).toList();
		assertThat(wrong.stream().limit(5)).as("%d of %d moments", wrong.size(), matching.size()).isEmpty();
	}

	private static CallsView judge(String json) {
		CallReport report = CallReport.of(ReportData.parse("/a", new Stat(), json.getBytes(StandardCharsets.UTF_8)));
		ApplicationSummary application = new ApplicationSummary("rider", Stream.of(report), List.of());
		return new Verdicts(List.of(application), 20, new FindingScope(Set.of())).createView((target) -> true, false);
	}

	private record Moment(int seed, History history, List<Result> results, int second, CallsView view, int writes,
			boolean wasNamed) {

		boolean namesService() {
			return !this.view.failures().isEmpty();
		}

		boolean names(Server server) {
			return this.view.ejections().stream().anyMatch((each) -> each.address().equals(server.name));
		}

		boolean hasOnlyFaultsOfInstances() {
			return this.history.outages.isEmpty()
					&& this.history.requests.stream().filter((request) -> request.everywhere() != null).count() <= 1;
		}

		boolean isHealthy() {
			return this.history.home.stream().allMatch((server) -> server.fault == Fault.NONE)
					&& hasOnlyFaultsOfInstances();
		}

		boolean hasRecovered() {
			return share(60, 0) == 0 || (share(15, 0) == 0 && ended(15, 0).size() >= 60);
		}

		boolean keepsFailing(Server server) {
			return server.faultAt(this.second - 30) == Fault.SICK && server.faultAt(this.second) == Fault.SICK
					&& ended(30, 15).stream().anyMatch((result) -> result.server() == server)
					&& ended(12, 0).stream().anyMatch((result) -> result.server() == server)
					&& ended(30, 0).stream().filter((result) -> result.server() == server).count() >= 10;
		}

		/**
		 * Returns whether each third of the last seconds had the share and the requests.
		 */
		boolean failsThroughout(int seconds, double leastShare, int leastRequests) {
			int third = seconds / 3;
			return Stream.of(0, third, 2 * third)
				.allMatch((ago) -> share(ago + third, ago) >= leastShare
						&& ended(ago + third, ago).size() >= leastRequests)
					&& share(9, 0) >= leastShare;
		}

		double share(int fromAgo, int untilAgo) {
			return ended(fromAgo, untilAgo).stream().mapToInt((result) -> result.failed() ? 1 : 0).average().orElse(0);
		}

		List<Result> ended(int fromAgo, int untilAgo) {
			return this.results.stream()
				.filter((result) -> result.at() > this.second - fromAgo && result.at() <= this.second - untilAgo)
				.toList();
		}

		@Override
		public String toString() {
			return "seed %d at %d s, %.2f of %d failed in 12 s and %.2f in 60 s: %s".formatted(this.seed, this.second,
					share(12, 0), ended(12, 0).size(), share(60, 0), this.view.calls());
		}

	}

}
