package io.roster.registry.compat.consul;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceTooLargeException;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.model.HealthCheck;
import io.roster.registry.shared.ConsulTags;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Any body is refused, or is a service that can be written and read again. */
class ConsulRegistrationFuzzTests {

	private static final JsonMapper JSON = JsonMapper.builder().build();

	private static final ConsulProperties PROPERTIES = new ConsulProperties(-1, "dc1", false, null);

	static Stream<byte[]> seeds() {
		String check = "{'Name':'a','Check':{%s}}";
		return Stream
			.concat(Stream.of("", "{}", "[]", "{'Name':'a','Port':1e999999999}", "{'Name':'a','Tags':['b,c',' d',7]}",
					"{'Name':'a','Tags':'b','Meta':{'k':['v']},'Weights':{'Passing':3}}", "{'name':'a','NA_ME':null}",
					"{'Name':'a','Meta':{'\\ud800':'\\udc00'}}", "{'Name':'a','Tags':[{}],'Checks':[7,[],{}]}"),
					Stream
						.of("'TTL':'" + "1s".repeat(10_000) + "'", "'TTL':'1.5h','Status':'passing'",
								"'TTL':1e999999999", "'HTTP':'http://a:80/b?c','Interval':'10s','Header':{'A':['b']}",
								"'HTTP':'https://u:p@[::1]:1/','Interval':'1m','Method':'HEAD'",
								"'TCP':'a:1','Interval':'10s','TCPUseTLS':true,'FailuresBeforeCritical':3")
						.map(check::formatted))
			.map((text) -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isRefusedOrCanBeWritten(byte[] data) {
		try {
			ConsulBody body = ConsulBody.parse(data);
			ClientRegistration said = ConsulRegistration.read(body, "127.0.0.1", PROPERTIES).registration();
			byte[] written = InstanceFormat.write(said.service(), "id", Instant.EPOCH, said.data());
			assertThat(InstanceFormat.read(written).metadata()).isEqualTo(said.data().metadata());
			List<String> tags = body.texts("Tags");
			if (!tags.isEmpty()) {
				assertThat(ConsulTags.read(said.data().metadata())).isEqualTo(tags);
			}
			for (HealthCheck check : said.checks()) {
				assertThat(JSON.readValue(JSON.writeValueAsBytes(check), HealthCheck.class)).isEqualTo(check);
			}
		}
		catch (InvalidRequestException ex) {
			assertThat(ex.field()).isNotEmpty();
		}
		catch (InstanceTooLargeException ex) {
			assertThat(ex).hasMessageContaining("metadata");
		}
	}

}
