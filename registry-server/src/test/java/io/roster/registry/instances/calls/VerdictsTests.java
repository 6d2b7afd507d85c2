package io.roster.registry.instances.calls;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.discovery.report.ReportOnCalls;
import io.roster.registry.instances.calls.CallsView.CallView;
import io.roster.registry.instances.calls.CallsView.State;
import io.roster.registry.instances.lane.FindingScope;
import io.roster.registry.shared.reports.ReportData;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Who is sick. In the JSON, {@code '} stands for {@code "}. */
class VerdictsTests {

	/** The applications that were summed up. */
	private final List<String> summed = new ArrayList<>();

	private final ApplicationSummaries applications = new ApplicationSummaries((name) -> {
		this.summed.add(name);
		return List.of();
	});

	private long zxid;

	@Test
	void anInstanceIsSickOnlyIfMoreThanHalfOfItsCallersEjectIt() {
		report("a", failing("bikes"));
		report("b", well("bikes"));
		assertThat(verdicts()).containsExactly("bikes 1/2");
		report("c", failing("bikes"));
		assertThat(verdicts()).containsExactly("bikes 2/3 sick");
	}

	@Test
	void theMetersNeedOnlyTheApplicationsThatTroubleAffects() {
		IntStream.range(0, 100).forEach((i) -> report("other-" + i, well("stock")));
		report("a", failing("bikes"));
		report("b", well("bikes"));
		assertThat(verdicts()).containsExactly("bikes 1/2");
		assertThat(this.applications.findAffectedByTrouble()).extracting((each) -> each.name)
			.containsExactlyInAnyOrder("a", "b");
		Set<String> registered = this.applications.getRegisteredNames();
		report("a", well("bikes"));
		assertThat(verdicts()).isEmpty();
		assertThat(this.applications.findAffectedByTrouble()).isEmpty();
		assertThat(this.applications.getRegisteredNames()).isSameAs(registered);
	}

	@Test
	void aLaneWithoutAShareNeitherRaisesNorPreventsAnAlert() {
		report("a", failing("bikes@canary"), failing("stock"));
		report("a@anna", failing("bikes"), well("stock"));
		assertThat(verdicts()).containsExactly("stock 1/2 sick", "bikes 1/1", "bikes@canary 1/1");
	}

	@Test
	void aLaneWithAShareCountsAsAServiceAndAsACaller() {
		report("a", failing("bikes@shared"));
		report("a@shared", failing("stock"));
		assertThat(verdicts()).containsExactly("bikes@shared 1/1 sick", "stock 1/1 sick");
		report("b", share("bikes@shared", 100), share("bikes@anna", 100));
		report("b@shared", share("stock", 50));
		assertThat(failures()).containsExactly("bikes@shared 100 [b]", "stock 50 [b@shared]");
		assertThat(view().filterByService("bikes").failures()).hasSize(1);
	}

	@Test
	void aCallerThatReachesNobodyIsNamedInsteadOfItsTargets() {
		report("a", unreachable("bikes"), unreachable("stock"));
		assertThat(verdicts()).containsExactly("a cut off");
		report("b", well("bikes"), failing("stock"));
		assertThat(verdicts()).containsExactly("stock 1/1 sick", "a cut off");
		assertThat(view().filterByService("bikes").cutOff()).hasSize(1);
		assertThat(view().filterByService("other").cutOff()).isEmpty();
	}

	@Test
	void aMinorityDoesNotShiftTheBlameToTheOthers() {
		report("a", unreachable("bikes"));
		assertThat(verdicts()).containsExactly("bikes 1/1 sick");
		report("b", unreachable("bikes"));
		report("c", well("bikes"));
		assertThat(verdicts()).containsExactly("bikes 2/3 sick");
	}

	@Test
	void idleCallersAreListedButNeitherHideASickInstanceNorBlameItsCaller() {
		report("a", unreachable("bikes"));
		report("b", failing("stock"));
		report("c", idle("bikes"), idle("stock"));
		assertThat(verdicts()).containsExactly("bikes 1/1 sick", "stock 1/1 sick");
		assertThat(view().calls()).contains(new CallView("c", "bikes", 1, State.WELL, 0));
	}

	@Test
	void aCallerCountsAsCutOffDespiteAnIdleCall() {
		report("a", unreachable("bikes"), unreachable("docks"), idle("stock"));
		report("b", well("bikes"));
		assertThat(verdicts()).containsExactly("a cut off");
	}

	@Test
	void theReportOfALostSessionDoesNotCount() {
		report("a", failing("bikes"));
		report("a", well("bikes"));
		assertThat(view().calls()).containsExactly(new CallView("a", "bikes", 1, State.WELL, 0));
		this.applications.put("/1", null);
		assertThat(view().calls()).containsExactly(new CallView("a", "bikes", 1, State.WELL, 0));
	}

	@Test
	void aFailingInstanceThatIsNotEjectedMarksTheCall() {
		report("a", failing("bikes").replace("ejected", "failing"));
		assertThat(view().calls()).containsExactly(new CallView("a", "bikes", 1, State.FAILING, 0));
		assertThat(verdicts()).isEmpty();
	}

	@Test
	void aCallerThatHasJustGoneQuietDoesNotShiftTheBlameToTheOther() {
		report("a", unreachable("ledger"));
		report("b", well("ledger"));
		assertThat(verdicts()).containsExactly("ledger 1/2");
	}

	@Test
	void aServiceFailsForTheApplicationsThatReachTheThreshold() {
		report("a", share("bikes", 20), share("stock", 19), share("docks", 100), share("stock@canary", 100));
		report("b", share("bikes", 80));
		report("c", share("bikes", 0));
		report("c@anna", share("stock", 100));
		assertThat(failures()).containsExactly("docks 100 [a]", "bikes 50 [a, b]");
		assertThat(view().filterByService("docks").failures()).hasSize(1);
		assertThat(view().calls()).contains(new CallView("a", "bikes", 1, State.FAILING, 20),
				new CallView("a", "stock", 1, State.WELL, 19));
	}

	@Test
	void theShareOfAnApplicationIsTheMeanOfTheInstancesThatKnowTheirs() {
		reportOf("a", "h:1", share("bikes", 90));
		reportOf("a", "h:2", share("bikes", 0));
		reportOf("a", "h:3", "{'service':'bikes','idle':true,'failed':{'percent':0}}");
		reportOf("a", "h:4", well("bikes"));
		assertThat(failures()).containsExactly("bikes 45 [a]");
	}

	@Test
	void anyNumberOfEjectedInstancesIsListed() {
		for (int count = 1; count <= 50; count++) {
			report("a" + count, failing("s" + count));
			assertThat(view().ejections()).hasSize(count);
		}
	}

	@Test
	void aLongReportIsCut() {
		report("a".repeat(1_000), IntStream.range(0, 300).mapToObj((i) -> failing("s" + i)).toArray(String[]::new));
		assertThat(view().calls()).hasSize(ReportOnCalls.MAX_ENTRIES)
			.allMatch((call) -> call.caller().length() == ReportOnCalls.MAX_TEXT_LENGTH);
		assertThat(view().truncated()).isTrue();
	}

	@Test
	void aTruncatedViewKeepsTheFailingCalls() {
		IntStream.range(0, CallsView.MAX_CALLS).forEach((i) -> report("a" + i, well("bikes")));
		report("z", "{'service':'invoice','instances':0}");
		CallsView cut = view().truncateLists();
		assertThat(cut.calls()).hasSize(CallsView.MAX_CALLS)
			.startsWith(new CallView("z", "invoice", 1, State.NO_INSTANCE, 0));
		assertThat(cut.truncated()).isTrue();
		assertThat(cut.cutOff()).isEmpty();
	}

	@Test
	void aChangeSumsUpOnlyItsApplication() {
		IntStream.range(0, 1_000).forEach((i) -> report("a" + i, well("bikes")));
		assertThat(verdicts()).isEmpty();
		this.summed.clear();
		report("a7", failing("bikes"));
		this.applications.markChanged("a8");
		assertThat(verdicts()).containsExactly("bikes 1/1000");
		assertThat(this.summed).containsExactlyInAnyOrder("a7", "a8");
		assertThat(this.applications.hasChanges()).isFalse();
	}

	@Test
	void aReplacedOrDeletedReportLeavesNothing() {
		report("a", failing("bikes"));
		assertThat(verdicts()).hasSize(1);
		this.zxid = 0;
		report("b", well("bikes"));
		assertThat(view().calls()).containsExactly(new CallView("b", "bikes", 1, State.WELL, 0));
		this.applications.put("/1", null);
		assertThat(this.applications.refreshAndGetAll()).isEmpty();
	}

	private void report(String application, String... calls) {
		reportOf(application, "h:1", calls);
	}

	private void reportOf(String application, String instance, String... calls) {
		Stat stat = new Stat();
		stat.setCzxid(++this.zxid);
		String json = "{'application':'%s','instance':'%s','calls':[%s]}".formatted(application, instance,
				String.join(",", calls));
		String path = "/" + this.zxid;
		this.applications.put(path,
				CallReport.of(ReportData.parse(path, stat, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8))));
	}

	private static String well(String service) {
		return "{'service':'%s','instances':1}".formatted(service);
	}

	private static String share(String service, int percent) {
		return "{'service':'%s','instances':1,'failed':{'percent':%d}}".formatted(service, percent);
	}

	private Stream<String> failures() {
		return view().failures()
			.stream()
			.map((each) -> each.service() + " " + each.failedPercent() + " " + each.applications());
	}

	private static String idle(String service) {
		return "{'service':'%s','instances':1,'idle':true}".formatted(service);
	}

	private static String failing(String service) {
		return "{'service':'%s','instances':1,'ejected':[{'address':'h:2','cause':'FAILURES'}]}".formatted(service);
	}

	private static String unreachable(String service) {
		return failing(service).replace("FAILURES", "CONNECTION");
	}

	private CallsView view() {
		CallsView ofAll = new Verdicts(this.applications.refreshAndGetAll().values(), 20,
				new FindingScope(Set.of("shared")))
			.createView((target) -> true, false);
		CallsView ofWitnesses = new Verdicts(this.applications.findAffectedByTrouble(), 20,
				new FindingScope(Set.of("shared")))
			.createView((target) -> true, false);
		assertThat(ofWitnesses.ejections()).isEqualTo(ofAll.ejections());
		assertThat(ofWitnesses.failures()).isEqualTo(ofAll.failures());
		return ofAll;
	}

	private Stream<String> verdicts() {
		return Stream.concat(
				view().ejections()
					.stream()
					.map((each) -> each.service() + " " + each.ejectedBy() + "/" + each.callers()
							+ (each.sick() ? " sick" : "")),
				view().cutOff().stream().map((each) -> each.application() + " cut off"));
	}

}
