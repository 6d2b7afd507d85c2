package io.roster.registry.compat.dns;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

class DnsServerTests {

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private static final Coordination coordination = Coordination.connect(ensemble.connectString(), Clients.SESSION);

	private static final Directory directory = Directory
		.over(coordination.mirror("/servers", MirrorOptions.withData()));

	private static final DnsServer server = server(directory, 2);

	@BeforeAll
	static void start() throws Exception {
		server.start();
		directory.readFromEnsemble().get(30, TimeUnit.SECONDS);
	}

	@AfterAll
	static void stop() {
		server.close();
		directory.close();
		coordination.close();
		ensemble.close();
	}

	private static DnsServer server(Directory directory, int connections) {
		return server(directory, "127.0.0.1", connections);
	}

	private static DnsServer server(Directory directory, String address, int connections) {
		DnsProperties properties = new DnsProperties(0, address, "roster.", Duration.ofSeconds(5), connections,
				Duration.ofSeconds(20));
		return new DnsServer(directory, properties);
	}

	@Test
	void aServiceResolvesToTheAddressesAndPortsOfItsRoutableInstances() throws Exception {
		String first = add("bikes", "10.0.0.7", 9001, InstanceStatus.UP);
		add("bikes", "10.0.0.8", 9002, InstanceStatus.UP);
		add("bikes", "fd00::1", 9003, InstanceStatus.UP);
		add("bikes", "10.0.0.9", 9004, InstanceStatus.DRAINING);
		awaitInstances("bikes", 4);
		assertThat(answers("bikes.roster.", Type.A)).containsExactlyInAnyOrder("10.0.0.7", "10.0.0.8");
		assertThat(answers("BIKES.Roster.", Type.A)).hasSize(2);
		assertThat(answers("bikes.roster.", Type.AAAA)).containsExactly("fd00:0:0:0:0:0:0:1");
		for (String name : List.of("bikes.roster.", "_bikes._tcp.roster.", "_http._tcp.bikes.roster.")) {
			Message answer = ask(name, Type.SRV);
			assertThat(answer.getSection(Section.ANSWER)).allMatch((record) -> record.getTTL() == 5)
				.extracting((record) -> ((SRVRecord) record).getPort())
				.containsExactlyInAnyOrder(9001, 9002, 9003);
			assertThat(answer.getSection(Section.ADDITIONAL)).filteredOn((record) -> record.getType() != Type.OPT)
				.hasSize(3);
			assertThat(answer.getHeader().getFlag(Flags.AA)).isTrue();
		}
		assertThat(answers(first + ".bikes.roster.", Type.A)).containsExactly("10.0.0.7");
	}

	/** RFC 3225: the bit that asks for signatures is copied. */
	@ParameterizedTest
	@ValueSource(ints = { 0, ExtendedFlags.DO })
	void theDnssecOkBitIsEchoed(int flags) throws Exception {
		Message query = query("roster.", Type.SOA);
		query.addRecord(new OPTRecord(1232, 0, 0, flags), Section.ADDITIONAL);
		assertThat(resolver().send(query).getOPT().getFlags()).isEqualTo(flags);
	}

	@Test
	void aHostNameIsTheTargetOfSrvAndCnameRecords() throws Exception {
		add("named", "bike-host.example", 9001, InstanceStatus.UP);
		awaitInstances("named", 1);
		assertThat(answers("_named._tcp.roster.", Type.SRV)).containsExactly("0 1 9001 bike-host.example.");
		for (int type : new int[] { Type.A, Type.AAAA, Type.CNAME }) {
			assertThat(answers("named.roster.", type)).containsExactly("bike-host.example.");
			assertThat(answers("_named._tcp.roster.", type)).isEmpty();
		}
	}

	@Test
	void aServiceHasOneAliasUntilAnInstanceHasAnIpAddress() throws Exception {
		add("mixed", "one.example", 9001, InstanceStatus.UP);
		add("mixed", "two.example", 9001, InstanceStatus.UP);
		awaitInstances("mixed", 2);
		assertThat(ask("mixed.roster.", Type.A).getSection(Section.ANSWER)).extracting(Record::getType)
			.containsExactly(Type.CNAME);
		add("mixed", "10.0.0.7", 9001, InstanceStatus.UP);
		awaitInstances("mixed", 3);
		assertThat(answers("mixed.roster.", Type.A)).containsExactly("10.0.0.7");
		assertThat(answers("mixed.roster.", Type.AAAA)).isEmpty();
		assertThat(answers("mixed.roster.", Type.SRV)).hasSize(3);
	}

	@Test
	void aServiceIsNoAliasOfItself() throws Exception {
		add("loop", "loop.roster", 9001, InstanceStatus.UP);
		awaitInstances("loop", 1);
		assertThat(answers("loop.roster.", Type.A)).isEmpty();
	}

	@Test
	void aLaneIsNotListedUnderItsService() throws Exception {
		add("store@anna", "10.0.0.8", 9002, InstanceStatus.UP);
		awaitInstances("store@anna", 1);
		assertThat(ask("store.roster.", Type.A).getRcode()).isEqualTo(Rcode.NXDOMAIN);
		add("store", "10.0.0.7", 9001, InstanceStatus.UP);
		awaitInstances("store", 1);
		assertThat(answers("store.roster.", Type.A)).containsExactly("10.0.0.7");
		assertThat(answers("_store._tcp.roster.", Type.SRV)).singleElement().asString().contains(" 9001 ");
	}

	@ParameterizedTest
	@CsvSource({ "A, 0, 512", "SRV, 0, 512", "A, 1232, 1232", "SRV, 4096, 4096", "SRV, 65535, 8192" })
	void aTruncatedAnswerHasAsManyRecordsAsFit(String type, int accepted, int limit) throws Exception {
		for (int i = directory.instances("plenty").instances().size(); i < 180; i++) {
			add("plenty", "10.0.2." + i, 9001, InstanceStatus.UP);
		}
		awaitInstances("plenty", 180);
		SimpleResolver udp = resolver();
		udp.setIgnoreTruncation(true);
		udp.setEDNS((accepted > 0) ? 0 : -1, accepted, 0);
		Message answer = udp.send(query("plenty.roster.", Type.value(type)));
		assertThat(answer.getHeader().getFlag(Flags.TC)).isTrue();
		assertThat(answer.numBytes()).isBetween(limit - 85, limit);
		assertThat(answer.getOPT() != null).isEqualTo(accepted > 0);
		for (Record record : answer.getSection(Section.ANSWER)) {
			if (record instanceof SRVRecord service) {
				assertThat(answer.findRRset(service.getTarget(), Type.A, Section.ADDITIONAL)).isTrue();
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "nobody.roster., 3", "_nobody._tcp.roster., 3", "x.down.roster., 3", "down.roster., 0", "roster., 0",
			"_tcp.roster., 0", "example.org., 5", "notroster., 5" })
	void theResponseCodeDistinguishesUnknownNamesFromNamesWithoutRecords(String name, int rcode) throws Exception {
		if (directory.instances("down").instances().isEmpty()) {
			add("down", "10.0.0.7", 9001, InstanceStatus.OUT_OF_SERVICE);
			awaitInstances("down", 1);
		}
		Message answer = ask(name, Type.A);
		assertThat(answer.getRcode()).as(Rcode.string(answer.getRcode())).isEqualTo(rcode);
		assertThat(answer.getSection(Section.ANSWER)).isEmpty();
		assertThat(answer.getSection(Section.AUTHORITY)).hasSize((rcode == Rcode.REFUSED) ? 0 : 1);
	}

	/** RFC 8020: a resolver that got NXDOMAIN asks for no name below. */
	@ParameterizedTest
	@CsvSource({ "_tcp.orders.eu.shop.roster., 0", "_udp.orders.eu.shop.roster., 0", "eu.shop.roster., 0",
			"Shop.roster., 0", "_tcp.shop.roster., 3", "hop.roster., 3", "orders.roster., 3", "x.shop.roster., 3" })
	void theParentOfAServiceNameExistsWithoutRecords(String name, int rcode) throws Exception {
		if (directory.instances("orders.eu.shop").instances().isEmpty()) {
			add("orders.eu.shop", "10.0.0.7", 9001, InstanceStatus.UP);
			awaitInstances("orders.eu.shop", 1);
		}
		assertThat(answers("_http._tcp.orders.eu.shop.roster.", Type.SRV)).hasSize(1);
		for (int type : new int[] { Type.A, Type.NS, Type.SRV, Type.ANY }) {
			Message answer = ask(name, type);
			assertThat(answer.getRcode()).as(Rcode.string(answer.getRcode())).isEqualTo(rcode);
			assertThat(answer.getSection(Section.ANSWER)).isEmpty();
			assertThat(answer.getSection(Section.AUTHORITY)).hasSize(1);
		}
	}

	/** RFC 2782 has 16 bits for it. */
	@Test
	void aWeightFitsIntoItsField() throws Exception {
		int port = 9001;
		for (String weight : List.of("0", "7", "65535", "65536", "100000", "2147483647", "-1", "heavy")) {
			add("weighted", InstanceData.at("10.0.0.7", port++).withMetadata(Map.of(Instance.WEIGHT_KEY, weight)));
		}
		awaitInstances("weighted", 8);
		assertThat(ask("weighted.roster.", Type.SRV).getSection(Section.ANSWER))
			.extracting((record) -> ((SRVRecord) record).getWeight())
			.containsExactlyInAnyOrder(0, 7, 65_535, 65_535, 65_535, 65_535, 1, 1);
	}

	/** A label has 63 bytes, and the id of an instance is longer than its service. */
	@ParameterizedTest
	@ValueSource(strings = { "com.example.warehouse.stock.api.StockReservationService",
			"a-service-with-a-name-that-takes-all-of-the-bytes-of-one-label0" })
	void aServiceWithALongNameHasSrvRecords(String service) throws Exception {
		add(service, "10.0.0.7", 9001, InstanceStatus.UP);
		awaitInstances(service, 1);
		assertThat(answers(service + ".roster.", Type.A)).containsExactly("10.0.0.7");
		List<Record> found = ask(service + ".roster.", Type.SRV).getSection(Section.ANSWER);
		assertThat(found).hasSize(1);
		assertThat(answers(((SRVRecord) found.get(0)).getTarget().toString(), Type.A)).containsExactly("10.0.0.7");
	}

	@Test
	@Tag("slow")
	void repeatedQueriesReturnAllInstancesOfAServiceThatExceedsOneResponse() throws Exception {
		for (int i = 0; i < 510; i++) {
			add("crowd", "10.0." + i / 250 + "." + i % 250, 9001, InstanceStatus.UP);
		}
		awaitInstances("crowd", 510);
		SimpleResolver tcp = resolver();
		tcp.setTCP(true);
		Set<String> told = new HashSet<>();
		await().atMost(Duration.ofSeconds(30)).until(() -> {
			List<Record> some = tcp.send(query("crowd.roster.", Type.A)).getSection(Section.ANSWER);
			assertThat(some).hasSize(500);
			some.forEach((record) -> told.add(record.rdataToString()));
			return told.size() == 510;
		});
	}

	@Test
	void servicesWhoseNamesDifferInCaseAloneAreOne() throws Exception {
		add("OrderService", "10.0.0.7", 9001, InstanceStatus.UP);
		String second = add("orderservice", "10.0.0.8", 9001, InstanceStatus.UP);
		awaitInstances("OrderService", 1);
		awaitInstances("orderservice", 1);
		for (String name : List.of("orderservice.roster.", "OrderService.roster.", "ORDERSERVICE.roster.")) {
			assertThat(answers(name, Type.A)).containsExactlyInAnyOrder("10.0.0.7", "10.0.0.8");
		}
		assertThat(answers(second + ".OrderService.roster.", Type.A)).containsExactly("10.0.0.8");
	}

	/**
	 * Clients drop an answer from another address. Each address of this machine is asked
	 * from each other one on Linux. Other systems may not route between their interfaces.
	 */
	@Test
	void anAnswerComesFromTheAddressThatWasAsked() throws Exception {
		List<InetAddress> machine = new ArrayList<>();
		for (NetworkInterface network : NetworkInterface.networkInterfaces().toList()) {
			// A VPN may send even the packets for its own address into the tunnel.
			if (network.isUp() && !network.isPointToPoint()) {
				network.inetAddresses().filter((address) -> !address.isLinkLocalAddress()).forEach(machine::add);
			}
		}
		assertThat(machine).isNotEmpty();
		try (DnsServer everywhere = server(directory, "0.0.0.0", 2)) {
			everywhere.start();
			for (InetAddress asked : machine) {
				List<InetAddress> clients = OS.LINUX.isCurrentOs() ? machine : List.of(asked);
				for (InetAddress client : clients) {
					if (asked.getClass() == client.getClass()) {
						assertAnswers(everywhere, asked, client);
					}
				}
			}
		}
	}

	/**
	 * A connected socket gets answers from the address that it has asked, and no others.
	 */
	private static void assertAnswers(DnsServer server, InetAddress asked, InetAddress from) throws Exception {
		try (DatagramSocket client = new DatagramSocket(new InetSocketAddress(from, 0))) {
			client.connect(asked, server.port());
			client.setSoTimeout(30_000);
			byte[] query = query("roster.", Type.SOA).toWire();
			client.send(new DatagramPacket(query, query.length));
			DatagramPacket answer = new DatagramPacket(new byte[1_232], 1_232);
			assertThatCode(() -> client.receive(answer)).as("%s asks %s", from, asked).doesNotThrowAnyException();
			assertThat(new Message(Arrays.copyOf(answer.getData(), answer.getLength())).getRcode())
				.isEqualTo(Rcode.NOERROR);
		}
	}

	@Test
	void aLargeResponseIsTruncatedOverUdpAndCompleteOverTcp() throws Exception {
		for (int i = 0; i < 60; i++) {
			add("many", "10.0.1." + i, 9001, InstanceStatus.UP);
		}
		awaitInstances("many", 60);
		SimpleResolver udp = resolver();
		udp.setIgnoreTruncation(true);
		udp.setEDNS(0, 1232, 0);
		Message cut = udp.send(query("many.roster.", Type.SRV));
		assertThat(cut.getHeader().getFlag(Flags.TC)).isTrue();
		assertThat(cut.numBytes()).isLessThanOrEqualTo(1232);
		assertThat(resolver().send(query("many.roster.", Type.SRV)).getSection(Section.ANSWER)).hasSize(60);
		SimpleResolver tcp = resolver();
		tcp.setTCP(true);
		assertThat(tcp.send(query("many.roster.", Type.A)).getSection(Section.ANSWER)).hasSize(60);
	}

	@Test
	void updatesAreRefusedAndGarbageClosesTheConnection() throws Exception {
		Message update = query("bikes.roster.", Type.A);
		update.getHeader().setOpcode(Opcode.UPDATE);
		assertThat(resolver().send(update).getRcode()).isEqualTo(Rcode.NOTIMP);
		SimpleResolver tcp = resolver();
		tcp.setTCP(true);
		assertThat(tcp.send(query("roster.", Type.SOA)).getSection(Section.ANSWER)).hasSize(1);
		try (Socket garbage = connect()) {
			garbage.getOutputStream().write("\0\10no query".getBytes(StandardCharsets.US_ASCII));
			assertThat(garbage.getInputStream().read()).isEqualTo(-1);
		}
		assertThat(ask("roster.", Type.A).getRcode()).isEqualTo(Rcode.NOERROR);
	}

	/**
	 * As BIND, unbound and CoreDNS answer: no question, half a name, a name that points
	 * to itself, half a record, two OPT records (RFC 6891), and an unknown operation with
	 * half a question.
	 */
	@ParameterizedTest
	@CsvSource({ "0007 0100 0001 0000 0000 0000, 8101", "0007 0000 0001 0000 0000 0000 0672 6f73, 8001",
			"0007 0100 0001 0000 0000 0000 c00c 0001 0001, 8101",
			"0007 0100 0001 0000 0000 0001 0000 0100 0100 0029 04d0, 8101",
			"0007 0100 0001 0000 0000 0002 0000 0100 0100 0029 04d0 0000 0000 0000 0000 2904 d000 0000 0000 00, 8101",
			"0007 2800 0001 0000 0000 0000 0672 6f73, a804" })
	void aQueryThatCannotBeReadIsAnsweredWithAnError(String query, String flags) throws Exception {
		byte[] bytes = HexFormat.of().parseHex(query.replace(" ", ""));
		try (DatagramSocket udp = new DatagramSocket(); Socket tcp = connect()) {
			udp.connect(InetAddress.getLoopbackAddress(), server.port());
			udp.setSoTimeout(30_000);
			// Nobody answers an answer, or what has no header.
			byte[] answered = bytes.clone();
			answered[2] |= (byte) 0x80;
			udp.send(new DatagramPacket(answered, answered.length));
			udp.send(new DatagramPacket(bytes, 11));
			udp.send(new DatagramPacket(bytes, bytes.length));
			DatagramPacket answer = new DatagramPacket(new byte[512], 512);
			udp.receive(answer);
			assertThat(HexFormat.of().formatHex(answer.getData(), 0, 4)).isEqualTo("0007" + flags);
			assertThat(new Message(Arrays.copyOf(answer.getData(), answer.getLength())).getSection(Section.ANSWER))
				.isEmpty();
			tcp.getOutputStream().write(ByteBuffer.allocate(2).putShort((short) bytes.length).array());
			tcp.getOutputStream().write(bytes);
			DataInputStream answers = new DataInputStream(tcp.getInputStream());
			assertThat(answers.readUnsignedShort()).isEqualTo(answer.getLength());
			assertThat(HexFormat.of().formatHex(answers.readNBytes(answer.getLength()), 0, 4))
				.isEqualTo("0007" + flags);
			assertAnswers(tcp);
		}
	}

	@Test
	void theLeastRecentlyUsedConnectionIsClosedAtTheLimit() throws Exception {
		try (DnsServer bounded = server(directory, 2)) {
			bounded.start();
			try (Socket first = connect(bounded, "127.0.0.1"); Socket second = connect(bounded, "127.0.0.1")) {
				assertAnswers(first);
				assertAnswers(second);
				assertAnswers(first);
				try (Socket third = connect(bounded, "127.0.0.1")) {
					assertAnswers(third);
					assertThat(second.getInputStream().read()).isEqualTo(-1);
					assertAnswers(first);
				}
			}
		}
	}

	@Test
	@EnabledOnOs(value = OS.LINUX, disabledReason = "elsewhere, 127.0.0.2 is no address of this machine")
	void theAddressWithTheMostConnectionsLosesOneAtTheLimit() throws Exception {
		try (DnsServer bounded = server(directory, 3)) {
			bounded.start();
			try (Socket modest = connect(bounded, "127.0.0.2")) {
				assertAnswers(modest);
				List<Socket> greedy = new ArrayList<>();
				for (int i = 0; i < 20; i++) {
					Socket next = connect(bounded, "127.0.0.1");
					greedy.add(next);
					assertAnswers(next);
				}
				assertAnswers(modest);
				for (Socket each : greedy) {
					each.close();
				}
			}
		}
	}

	@Test
	@Tag("slow")
	void aClientThatNeverReadsDoesNotBlockNewConnections() throws Exception {
		try (DnsServer bounded = server(directory, 1)) {
			bounded.start();
			try (Socket deaf = connect(bounded, "127.0.0.1")) {
				AtomicLong sent = new AtomicLong();
				ByteArrayOutputStream many = new ByteArrayOutputStream();
				for (int i = 0; i < 100; i++) {
					many.write(tcpQuery());
				}
				CompletableFuture<Void> asking = CompletableFuture.runAsync(() -> {
					try {
						while (true) {
							many.writeTo(deaf.getOutputStream());
							sent.incrementAndGet();
						}
					}
					catch (IOException ex) {
						// The server has closed the connection.
					}
				});
				AtomicLong before = new AtomicLong();
				await("the server waits for its reader").atMost(Duration.ofSeconds(60))
					.pollInterval(Duration.ofMillis(500))
					.until(() -> sent.get() > 0 && before.getAndSet(sent.get()) == sent.get());
				try (Socket next = connect(bounded, "127.0.0.1")) {
					assertAnswers(next);
				}
				asking.get(30, TimeUnit.SECONDS);
			}
		}
	}

	private static Socket connect(DnsServer server, String from) throws IOException {
		Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), server.port(), InetAddress.getByName(from), 0);
		socket.setSoTimeout(30_000);
		return socket;
	}

	private static byte[] tcpQuery() throws Exception {
		byte[] query = query("roster.", Type.SOA).toWire();
		return ByteBuffer.allocate(query.length + 2).putShort((short) query.length).put(query).array();
	}

	private static void assertAnswers(Socket connection) throws Exception {
		connection.getOutputStream().write(tcpQuery());
		DataInputStream answers = new DataInputStream(connection.getInputStream());
		byte[] answer = new byte[answers.readUnsignedShort()];
		answers.readFully(answer);
		assertThat(new Message(answer).getRcode()).isEqualTo(Rcode.NOERROR);
	}

	@Test
	void theApplicationStartsTheServerUnlessThePortIsMinusOne() {
		for (int port : List.of(0, -1)) {
			new ApplicationContextRunner().withPropertyValues("roster.dns.port=" + port)
				.withInitializer((context) -> context.getBeanFactory().registerSingleton("directory", directory))
				.withBean(DnsProperties.class,
						() -> new DnsProperties(port, "127.0.0.1", "roster.", Duration.ofSeconds(5), 1,
								Duration.ofSeconds(1)))
				.withUserConfiguration(DnsServer.class)
				.run((context) -> assertThat(context.getBean(DnsServer.class).port() > 0).isEqualTo(port == 0));
		}
	}

	@Test
	void aPortThatIsTakenIsNamed() {
		DnsProperties taken = new DnsProperties(server.port(), "127.0.0.1", "roster.", Duration.ofSeconds(5), 1,
				Duration.ofSeconds(1));
		try (DnsServer second = new DnsServer(directory, taken)) {
			assertThatThrownBy(second::start).isInstanceOf(IllegalStateException.class)
				.hasMessageContaining(String.valueOf(server.port()))
				.hasMessageContaining("roster.dns.port");
		}
	}

	private static Socket connect() throws Exception {
		Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
		socket.setSoTimeout(30_000);
		return socket;
	}

	private static List<String> answers(String name, int type) throws Exception {
		Message answer = ask(name, type);
		assertThat(answer.getRcode()).isEqualTo(Rcode.NOERROR);
		return answer.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
	}

	private static Message ask(String name, int type) throws Exception {
		return resolver().send(query(name, type));
	}

	private static Message query(String name, int type) throws Exception {
		return Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
	}

	private static SimpleResolver resolver() throws Exception {
		SimpleResolver resolver = new SimpleResolver(InetAddress.getLoopbackAddress());
		resolver.setPort(server.port());
		resolver.setTimeout(Duration.ofSeconds(30));
		return resolver;
	}

	private static String add(String service, String address, int port, InstanceStatus status) throws Exception {
		return add(service, InstanceData.at(address, port).withStatus(status));
	}

	private static String add(String service, InstanceData instance) throws Exception {
		byte[] data = InstanceFormat.write(service, instance.address() + instance.port(), Instant.EPOCH, instance);
		String path = coordination.client()
			.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL_SEQUENTIAL)
			.forPath("/servers/" + service, data);
		return path.substring(path.lastIndexOf('/') + 1);
	}

	private static void awaitInstances(String service, int count) {
		await().atMost(Duration.ofSeconds(30))
			.untilAsserted(() -> assertThat(directory.instances(service).instances()).hasSize(count));
	}

}
