package io.roster.registry.compat.dns;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.DirectoryOptions;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/** The targets of SRV records, for the ids that Spring Cloud ZooKeeper allows. */
class DnsTargetsTests {

	private static final String GENERATED = "i-[0-9a-f]{8}-[0-9a-f]{16}\\.roster\\.";

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private static final Coordination coordination = Coordination.connect(ensemble.connectString(), Clients.SESSION);

	private static final Directory directory = Directory.over(coordination.mirror("/servers", MirrorOptions.withData()),
			DirectoryOptions.defaults()
				.withSuspectGrace(Duration.ZERO)
				.withCurator(coordination.mirror("/services", MirrorOptions.withData())));

	private static final DnsAnswers answers = new DnsAnswers(directory,
			new DnsProperties(0, "127.0.0.1", "roster.", Duration.ofSeconds(5), 1, Duration.ofSeconds(1)));

	@BeforeAll
	static void start() throws Exception {
		directory.readFromEnsemble().get(30, TimeUnit.SECONDS);
	}

	@AfterAll
	static void stop() {
		directory.close();
		coordination.close();
		ensemble.close();
	}

	static Stream<Arguments> namesThatAreNoHostNames() {
		String deep = ("d".repeat(60) + ".").repeat(3) + "deep";
		return Stream.of(arguments("dots", "web3.example.com"), arguments("colons", "web3:colons:8080"),
				arguments("spaces", "web 3"), arguments("long", "x".repeat(64)), arguments("scripts", "订单-1"),
				arguments("leading", "-web"), arguments("trailing", "web-"), arguments("订单", "web"),
				arguments("providers:orders", "web"), arguments("billing.v2", "billing.v20000000001"),
				arguments(deep, "x".repeat(63)));
	}

	@ParameterizedTest
	@MethodSource("namesThatAreNoHostNames")
	void anInstanceWithoutAValidNameGetsAGeneratedTarget(String service, String id) throws Exception {
		add(service, id, "10.0.0.7", 9001);
		add(service, id.replaceFirst("^(-?).", "$1z"), "10.0.0.8", 9002);
		Map<Integer, String> targets = targets(service);
		assertThat(targets.values()).hasSize(2).allMatch((target) -> target.matches(GENERATED));
		assertThat(addressesOfTarget(service, 9001)).containsExactly("10.0.0.7");
		assertThat(addressesOfTarget(service, 9002)).containsExactly("10.0.0.8");
		assertThat(ask(escape(service) + ".roster.", Type.SRV).getSection(Section.ADDITIONAL))
			.extracting((record) -> record.getName().toString())
			.containsExactlyInAnyOrderElementsOf(targets.values());
	}

	@ParameterizedTest
	@CsvSource({ "plain, web-1, web-1.plain.roster.", "Upper, WEB, web.upper.roster.", "digits, 17, 17.digits.roster.",
			"under_score, web_1, web_1.under_score.roster.", "shop.eu, web, web.shop.eu.roster." })
	void aValidNameIsTheTarget(String service, String id, String target) throws Exception {
		add(service, id, "10.0.0.7", 9001);
		assertThat(targets(service)).containsExactly(Map.entry(9001, target));
		assertThat(addresses(target)).containsExactly("10.0.0.7");
	}

	@Test
	void aGeneratedTargetDependsOnlyOnTheZnodeAndEndsWithIt() throws Exception {
		String target = "i-05a0e953-8f3435acfafc9ee7.roster.";
		add("carts", "web3.example.com", "10.0.0.7", 9001);
		add("carts", "web4", "10.0.0.8", 9002);
		assertThat(targets("carts")).containsEntry(9001, target);
		assertThat(addresses(target.replace("i-", "I-"))).containsExactly("10.0.0.7");
		coordination.client().delete().forPath("/services/carts/web3.example.com");
		await().atMost(Duration.ofSeconds(30)).until(() -> ask(target, Type.A).getRcode() == Rcode.NXDOMAIN);
	}

	@ParameterizedTest
	@CsvSource({ "web3.example.com, web3\\.example\\.com", "web3:8080, web3\\0588080", "é, \\195\\169" })
	void anIdThatIsNoHostNameIsStillAnswered(String id, String label) throws Exception {
		add("escaped", id, "10.0.0.7", 9001);
		assertThat(addresses(label + ".escaped.roster.")).containsExactly("10.0.0.7");
	}

	@Test
	void theOldestOfTheIdsThatDifferOnlyInCaseKeepsItsTarget() throws Exception {
		add("twins", "Web", "10.0.0.7", 9001);
		add("twins", "WEB", "10.0.0.8", 9002);
		add("twins", "web", "10.0.0.9", 9003);
		add("TWINS", "Web", "10.0.0.10", 9004);
		assertThat(targets("twins")).containsEntry(9001, "web.twins.roster.");
		for (int i = 0; i < 4; i++) {
			assertThat(addressesOfTarget("twins", 9001 + i)).containsExactly("10.0.0." + (7 + i));
		}
	}

	@Test
	void anInstanceThatIsOutOfServiceDoesNotHideOneWithTheSameLabel() throws Exception {
		add("hidden", "Web", InstanceData.at("10.0.0.7", 9001).withStatus(InstanceStatus.OUT_OF_SERVICE));
		add("hidden", "web", "10.0.0.7", 9002);
		assertThat(addressesOfTarget("hidden", 9002)).containsExactly("10.0.0.7");
	}

	@Test
	void aTargetIsNeverTheNameOfAService() throws Exception {
		add("stock", "eu", "10.0.0.7", 9001);
		add("eu.stock", "web", "10.0.0.8", 9001);
		assertThat(addressesOfTarget("stock", 9001)).containsExactly("10.0.0.7");
		assertThat(addresses("eu.stock.roster.")).containsExactly("10.0.0.8");
	}

	@Test
	void anAddressThatIsNoHostNameIsLeftOut() throws Exception {
		add("hosts", "valid", "Web-1.example.", 9001);
		add("hosts", "hyphen", "web-.example", 9002);
		add("hosts", "digits", "10.0.0.256", 9003);
		assertThat(targets("hosts")).containsExactly(Map.entry(9001, "Web-1.example."));
	}

	private static void add(String service, String id, String address, int port) throws Exception {
		add(service, id, InstanceData.at(address, port));
	}

	private static void add(String service, String id, InstanceData instance) throws Exception {
		coordination.client()
			.create()
			.creatingParentsIfNeeded()
			.forPath("/services/" + service + "/" + id, InstanceFormat.write(service, id, Instant.EPOCH, instance));
		await().atMost(Duration.ofSeconds(30))
			.pollInterval(Duration.ofMillis(10))
			.until(() -> directory.instances(service).instances().stream().anyMatch((each) -> each.id().equals(id)));
	}

	/** Returns the targets by their ports. */
	private static Map<Integer, String> targets(String service) throws Exception {
		return ask("_http._tcp." + escape(service) + ".roster.", Type.SRV).getSection(Section.ANSWER)
			.stream()
			.map(SRVRecord.class::cast)
			.collect(Collectors.toMap(SRVRecord::getPort, (record) -> record.getTarget().toString()));
	}

	private static List<String> addressesOfTarget(String service, int port) throws Exception {
		return addresses(Objects.requireNonNull(targets(service).get(port)));
	}

	private static List<String> addresses(String name) throws Exception {
		return ask(name, Type.A).getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
	}

	private static Message ask(String name, int type) throws Exception {
		Message query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
		return new Message(Objects.requireNonNull(answers.answerTcp(query.toWire())));
	}

	/** dnsjava takes each character of a name for one byte. */
	private static String escape(String service) {
		return new String(service.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
	}

}
