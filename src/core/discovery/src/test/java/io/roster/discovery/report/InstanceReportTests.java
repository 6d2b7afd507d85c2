package io.roster.discovery.report;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.roster.discovery.report.ReportOnCalls.Failures;
import io.roster.discovery.report.ReportOnCalls.FaultyInstance;
import io.roster.discovery.report.ReportOnCalls.Service;
import io.roster.discovery.report.ReportOnConfig.Kind;
import io.roster.discovery.report.ReportOnConfig.Note;
import io.roster.discovery.report.ReportOnConfig.Refused;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

/** Other versions read and write the JSON of the reports, so it must not change. */
class InstanceReportTests {

	@Test
	void writesAndReadsCalls() {
		Service bikes = new Service("bikes", 2, false, new Failures(50, "503", 7),
				List.of(new FaultyInstance("h:2", "CONNECTION", "no connection", 9)), List.of());
		Service maps = new Service("maps", 1, true, new Failures(0, "", 0), List.of(), List.of());
		assertFormat(new ReportOnCalls("rider", "h:1", List.of(bikes, maps), false), """
				{'application':'rider','instance':'h:1','calls':[
				{'service':'bikes','instances':2,'idle':false,'failed':{'percent':50,'reason':'503','forMs':7},
				'ejected':[{'address':'h:2','cause':'CONNECTION','reason':'no connection','forMs':9}],'failing':[]},
				{'service':'maps','instances':1,'idle':true,'failed':{'percent':0},'ejected':[],'failing':[]}
				],'truncated':false}""");
	}

	@Test
	void writesAndReadsConfiguration() {
		ReportOnConfig report = new ReportOnConfig("a", "h:1", 12, List.of("/config/a"),
				List.of(new Refused("/config/a", "price", "too high")),
				List.of(new Note("/config/a", "port", Kind.RESTART, "read once")),
				List.of(new HiddenList("/config/a", "routes", 2)), true);
		assertFormat(report, """
				{'application':'a','instance':'h:1','revision':'12','contexts':['/config/a'],
				'refused':[{'context':'/config/a','property':'price','reason':'too high'}],
				'notes':[{'context':'/config/a','kind':'restart','property':'port','reason':'read once'}],
				'hiddenLists':[{'context':'/config/a','elements':2,'list':'routes'}],
				'evidence':true,'publicReasons':true,'truncated':false}""");
	}

	@Test
	void acceptsFieldsAndKindsOfLaterVersions() {
		ReportOnConfig report = (ReportOnConfig) parse(
				"{'application':'a','revision':'1','publicReasons':true,'new':1,'notes':[{'context':'c','property':'p','kind':'new'}]}");
		assertThat(requireNonNull(report).notes()).containsExactly(new Note("c", "p", Kind.UNKNOWN, null));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{'application':'a','revision':'1'}",
			"{'application':'a','revision':'1','publicReasons':false}", "{'revision':'1','publicReasons':true}",
			"{'application':'a','revision':'soon','publicReasons':true}" })
	void ignoresAReportOnConfigurationWithoutARequiredField(String json) {
		assertThat(parse(json)).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.5", "4294967296", "1e999", "'0'", "null", "[]" })
	void anInvalidNumberDoesNotMeanThatAServiceHasNoInstance(String number) {
		ReportOnCalls report = (ReportOnCalls) parse("{'calls':[{'service':'b','instances':" + number + "}]}");
		assertThat(requireNonNull(report).calls()).extracting(Service::instances).containsExactly(Integer.MAX_VALUE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "null", "[]", "{", "{} {}" })
	void ignoresDataThatIsNotOneObject(String data) {
		assertThat(parse(data)).isNull();
	}

	private static void assertFormat(InstanceReport report, String json) {
		assertThat(report.toJson()).isEqualTo(json.replace("\n", "").replace('\'', '"'));
		assertThat(parse(json)).isEqualTo(report);
	}

	private static @Nullable InstanceReport parse(String json) {
		return InstanceReport.parse(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
	}

}
