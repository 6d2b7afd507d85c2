package io.roster.registry.config.usage;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.registry.shared.reports.ReportData;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Any data is accepted, and an instance counts at most once. */
class ReportFuzzTests {

	static Stream<byte[]> seeds() {
		String entry = "{'context':'/config/a','property':'b','kind':'restart','reason':'\\ud800'}";
		String report = "{'application':'a','revision':'9','publicReasons':true,%s}";
		return Stream
			.of("", "null", "[]", "{'revision':1e999999999}", report.formatted("'refused':[null,7],'truncated':[]"),
					report.formatted("'refused':[%s]".formatted(entry)),
					report.formatted("'contexts':['/config/a','/config/a',7],'refused':[%s],'notes':[%s]"
						.formatted(entry, entry)))
			.map((text) -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void countsAtMostOnce(byte[] data) {
		Report report = Report.of(ReportData.parse("/a", new Stat(), data));
		ReportIndex index = new ReportIndex("/config", Stream.ofNullable(report).toList());
		ContextUsage usage = new ContextUsage(index.context("a"), new SilentInstances(0, List.of()), false);
		assertThat(usage.getUsage("b", 8).instances()).isBetween(usage.countInstances(), 1);
	}

}
