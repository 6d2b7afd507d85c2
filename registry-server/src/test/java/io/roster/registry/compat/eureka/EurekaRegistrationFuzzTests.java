package io.roster.registry.compat.eureka;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceTooLargeException;
import io.roster.discovery.Layout;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.compat.eureka.EurekaDocument.Format;
import io.roster.registry.instances.model.ClientRegistration;
import io.roster.registry.instances.registration.RegistrationProperties;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;

/** Any body is refused, or is an instance with which the list can still be read. */
class EurekaRegistrationFuzzTests {

	private static final RegistrationProperties PROPERTIES = new RegistrationProperties(Duration.ofSeconds(30),
			Duration.ofSeconds(1), Duration.ofDays(1), DataSize.ofKilobytes(1), DataSize.ofKilobytes(1), 100);

	static Stream<byte[]> seeds() {
		String whole = "{'instance':{'hostName':'a','port':{'$':1,'@enabled':'true'},%s}}";
		return Stream
			.concat(Stream.of("", "{}", "[]", "{'instance':7}", "<a/>", "<instance>",
					"<instance><hostName>a</hostName><port enabled='true'>1</port><metadata><a_.0020b>c</a_.0020b>"
							+ "<_.d800>&#x9;</_.d800></metadata></instance>",
					"<!DOCTYPE a [<!ENTITY b SYSTEM 'file:/x'>]><a>&b;</a>", "<a>".repeat(20)),
					Stream
						.of("'metadata':{'a b':'\\u0000','@c':'d','':'e','\\ud800':'f','$':'g'}", "'status':'\\u0001'",
								"'leaseInfo':{'durationInSecs':1e999999999}", "'lastDirtyTimestamp':1e999999999",
								"'securePort':{'$':'443','@enabled':true}", "'vipAddress':'a,b','asgName':'\\uffff'",
								"'dataCenterInfo':{'name':'Amazon','metadata':{'a':'\\u001f'}}", "'instanceId':[[]]",
								"'metadata':{'" + "单".repeat(200) + "':'a'}",
								"'dataCenterInfo':{'name':'Amazon','metadata':{'':'a'}}")
						.map(whole::formatted))
			.map((text) -> text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isRefusedOrCanBeListed(byte[] body) throws Exception {
		try {
			list(EurekaRegistration.read("bikesvc", EurekaRegistration.parse(body).path("instance"), PROPERTIES)
				.registration());
		}
		catch (InvalidRequestException ex) {
			assertThat(ex.field()).isNotEmpty();
		}
		catch (InstanceTooLargeException ex) {
			assertThat(ex).hasMessageContaining("metadata");
		}
	}

	private static void list(ClientRegistration said) throws Exception {
		InstanceData data = InstanceFormat.read(InstanceFormat.write(said.service(), "id", Instant.EPOCH, said.data()));
		assertThat(data).isEqualTo(said.data());
		Instance instance = new Instance("a", said.service(), null, "/servers/a", data.address(), data.port(),
				data.secure(), data.status(), data.metadata(), null, Layout.SEQUENTIAL, 1, null, null, false, null);
		EurekaInstance shown = EurekaInstance.of(instance, 0, (ObjectNode) said.fields(), null, EurekaInstance.ADDED);
		EurekaList list = new EurekaList();
		list.applyChanges(List.of(), List.of(shown), 0);
		EurekaDocument all = list.all();
		assertThat(EurekaRegistration.parse(all.bytes(Format.JSON, false)).path("applications").path("application"))
			.hasSize(1);
		DocumentBuilderFactory.newInstance()
			.newDocumentBuilder()
			.parse(new ByteArrayInputStream(all.bytes(Format.XML, false)));
	}

}
