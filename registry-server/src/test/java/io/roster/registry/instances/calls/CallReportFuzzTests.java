package io.roster.registry.instances.calls;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.discovery.report.ReportOnCalls;
import io.roster.registry.instances.lane.FindingScope;
import io.roster.registry.shared.reports.ReportData;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Any application may write anything into its report. */
class CallReportFuzzTests {

	static Stream<byte[]> seeds() {
		String ejected = "{'address':'h:1','cause':'CONNECTION','reason':'\\ud800','forMs':#}";
		String call = "{'service':'b','instances':#,'idle':#,'failed':{'percent':#,'forMs':#},'ejected':[%s,%s,7]}"
			.formatted(ejected, ejected);
		String report = "{'application':'a','truncated':#,'calls':[%s,%s,null]}".formatted(call, call);
		Stream<String> numbers = Stream.of("1", "-1", "1e999999999", "9223372036854775807", "9".repeat(40), "[]",
				"'x'");
		return Stream.concat(Stream.of("", "null", "[".repeat(5_000)), numbers.map((each) -> report.replace("#", each)))
			.map((text) -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void countsOnce(byte[] data) {
		CallReport report = CallReport.of(ReportData.parse("/a", new Stat(), data));
		ApplicationSummary application = new ApplicationSummary("a", Stream.ofNullable(report), List.of());
		CallsView view = new Verdicts(List.of(application), 20, new FindingScope(Set.of())).createView((target) -> true,
				false);
		assertThat(view.calls()).hasSizeLessThanOrEqualTo(ReportOnCalls.MAX_ENTRIES)
			.allMatch((call) -> call.instances() == 1);
		assertThat(view.ejections()).hasSizeLessThanOrEqualTo(ReportOnCalls.MAX_ENTRIES)
			.allMatch((each) -> each.ejectedBy() == 1 && each.callers() == 1);
		assertThat(view.calls()).allMatch((call) -> call.failedPercent() >= 0 && call.failedPercent() <= 100);
		assertThat(JsonMapper.shared().writeValueAsBytes(view)).isNotEmpty();
	}

}
