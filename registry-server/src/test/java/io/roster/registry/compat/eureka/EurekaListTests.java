package io.roster.registry.compat.eureka;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;

import com.fasterxml.jackson.annotation.JsonValue;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.Layout;
import io.roster.registry.compat.eureka.EurekaDocument.Format;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/** What changes with time. The rest is in {@code EurekaTests}. */
@Tag("slow")
class EurekaListTests {

	private static final long MINUTE = Duration.ofMinutes(1).toMillis();

	private static final long START = 100 * MINUTE;

	private final Map<String, EurekaInstance> instances = new LinkedHashMap<>();

	private final EurekaList kept = new EurekaList();

	private List<EurekaInstance> listed = List.of();

	@Test
	void aChangeIsSentForThreeMinutes() {
		put("one");
		list(START);
		put("two");
		EurekaList list = list(START + MINUTE);
		assertThat(text(list.all())).contains("\"one\"", "\"two\"");
		assertThat(text(list.changes(null, START + 3 * MINUTE))).contains("\"two\"", "\"UP_2_\"")
			.doesNotContain("\"one\"");
		assertThat(text(list(START + 5 * MINUTE).changes(null, START + 5 * MINUTE))).contains("\"UP_2_\"")
			.doesNotContain("\"two\"");
	}

	@Test
	void anInstanceThatReplacesAnotherIsSentBeforeIt() {
		put("one");
		long hour = START + 60 * MINUTE;
		String before = text(list(START).changes(null, hour));
		this.instances.clear();
		put("two");
		String after = text(list(hour).changes(null, hour));
		assertThat(before).contains("\"UP_1_\"").doesNotContain("\"one\"");
		// Otherwise a client without this application would keep the deleted one.
		assertThat(after).contains("\"UP_1_\"").containsSubsequence("\"two\"", "\"ADDED\"", "\"one\"", "\"DELETED\"");
		this.instances.clear();
		put("one");
		assertThat(text(list(hour + MINUTE).changes(null, hour + MINUTE)))
			.containsSubsequence("\"one\"", "\"ADDED\"", "\"two\"", "\"DELETED\"")
			.containsOnlyOnce("\"DELETED\"");
	}

	@Test
	void aClientThatMayHaveMissedAChangeMustFetchTheWholeList() {
		EurekaList list = list(START);
		// This replica does not know what was before.
		assertThat(list.changes(null, START + 2 * MINUTE)).isSameAs(EurekaList.UNKNOWN_CHANGES);
		assertThat(list.changes(START, START + 2 * MINUTE)).isSameAs(EurekaList.UNKNOWN_CHANGES);
		assertThat(list.changes(START + MINUTE, START + 2 * MINUTE)).isNotSameAs(EurekaList.UNKNOWN_CHANGES);
		assertThat(list.changes(null, START + 3 * MINUTE)).isNotSameAs(EurekaList.UNKNOWN_CHANGES);
		// This client has not asked for too long.
		assertThat(list.changes(START + 6 * MINUTE, START + 9 * MINUTE)).isSameAs(EurekaList.UNKNOWN_CHANGES);
		assertThat(list.changes(START + 7 * MINUTE, START + 9 * MINUTE)).isNotSameAs(EurekaList.UNKNOWN_CHANGES);
	}

	@Test
	void requestsForAnApplicationShareOneDocument() {
		put("one");
		EurekaList list = list(START);
		EurekaDocument application = list.application("BIKESVC");
		assertThat(application).isNotNull().isSameAs(list.application("bikesvc"));
		assertThat(list.application("other")).isNull();
	}

	@Test
	void theNewerOfTwoInstancesWithTheSameIdIsListedUntilItLeaves() {
		this.instances.put("new", instance("bikesvc", "one", 2, InstanceStatus.UP));
		this.instances.put("old", instance("BikeSvc", "one", 1, InstanceStatus.DRAINING));
		assertThat(text(list(START).all())).containsOnlyOnce("\"one\"").contains("\"UP_1_\"");
		this.instances.remove("new");
		assertThat(text(list(2 * START).changes(null, 2 * START))).contains("\"one\"", "\"OUT_OF_SERVICE_1_\"")
			.doesNotContain("DELETED");
	}

	@Test
	void aVirtualAddressListsOnlyTheInstancesThatHaveItNow() {
		EurekaInstance old = instance("bikes", "one", 1, InstanceStatus.UP);
		EurekaInstance moved = instance("bikes", "one", 2, InstanceStatus.UP);
		moved.json().put("vipAddress", "a,b,a");
		this.kept.applyChanges(List.of(), List.of(old), START);
		this.kept.applyChanges(List.of(), List.of(moved), START);
		assertThat(text(this.kept.withAddress("vipAddress", "a"))).contains("UP_1_");
		assertThat(text(this.kept.withAddress("vipAddress", "bikes"))).doesNotContain("UP_");
		assertThat(text(this.kept.withAddress("secureVipAddress", "bikes"))).contains("UP_1_");
		this.kept.applyChanges(List.of(moved), List.of(), START);
		assertThat(text(this.kept.withAddress("vipAddress", "b"))).doesNotContain("UP_");
		assertThat(text(this.kept.withAddress("vipAddress", "bikes"))).contains("UP_1_");
		this.kept.applyChanges(List.of(old), List.of(), START);
		assertThat(text(this.kept.withAddress("vipAddress", "bikes"))).doesNotContain("UP_");
	}

	@Test
	void aVirtualAddressIsFoundWithoutReadingOtherInstances() {
		AtomicInteger reads = new AtomicInteger();
		EurekaInstance other = instance("rides", "other", 1, InstanceStatus.UP);
		@SuppressWarnings("serial")
		Map<String, JsonNode> counted = new HashMap<>() {
			@Override
			public @Nullable JsonNode get(Object key) {
				reads.incrementAndGet();
				return super.get(key);
			}
		};
		ObjectNode shown = new ObjectNode(JsonNodeFactory.instance, counted).setAll(other.json());
		this.instances.put("other", new EurekaInstance(other.instance(), 0, other.fields(), shown));
		put("one");
		EurekaList list = list(START);
		reads.set(0);
		assertThat(text(list.withAddress("vipAddress", "bikesvc"))).contains("UP_1_");
		assertThat(text(list.withAddress("vipAddress", "unknown"))).doesNotContain("UP_");
		assertThat(reads).hasValue(0);
	}

	@Test
	void twoApplicationsMayHaveTheSameId() {
		EurekaInstance ride = instance("rides", "one", 2, InstanceStatus.UP);
		EurekaInstance bike = instance("bikes", "one", 1, InstanceStatus.UP);
		this.kept.applyChanges(List.of(), List.of(ride, bike), START);
		assertThat(this.kept.instances(null)).containsExactly(bike, ride);
		assertThat(this.kept.findNewest(null, "one")).containsSame(bike);
		assertThat(this.kept.findNewest("Rides", "one")).containsSame(ride);
		assertThat(this.kept.findNewest(null, "two")).isEmpty();

		this.kept.applyChanges(List.of(bike), List.of(), START);
		assertThat(this.kept.instances(null)).containsExactly(ride);
		assertThat(this.kept.findNewest("bikes", "one")).isEmpty();
		assertThat(this.kept.findNewest(null, "one")).containsSame(ride);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 400 })
	void aChangeWritesFewInstancesAgain(int applications) {
		AtomicInteger written = new AtomicInteger();
		for (int i = 0; i < 2_000; i++) {
			EurekaInstance each = instance("app-" + i % applications, "id-" + i, i, InstanceStatus.UP);
			each.json().putPOJO("number", new Counted(written));
			this.instances.put(each.id(), each);
		}
		list(START);
		this.kept.applyChanges(this.listed, this.listed, 2 * START);
		for (int i = 0; i <= 10; i++) {
			this.kept.applyChanges(List.of(), List.of(instance("app-0", "id-" + i + "a", i, InstanceStatus.UP)),
					2 * START);
			this.kept.all().bytes(Format.JSON, true);
			this.kept.changes(null, 2 * START).bytes(Format.JSON, true);
			assertThat(written.getAndSet(0)).isBetween((i == 0) ? 4_000 : 0, (i == 0) ? 4_000 : 400);
		}
	}

	@Test
	void changesListAndHashCodeAgreeInAllForms() throws Exception {
		Random random = new Random(1);
		Map<String, JsonNode> client = new HashMap<>();
		list(0);
		for (long now = START; now < START + 10 * MINUTE; now += MINUTE / 2) {
			for (int i = random.nextInt(60); i > 0; i--) {
				int number = random.nextInt(200);
				this.instances.compute("单<" + number, (id, before) -> (random.nextInt(3) == 0) ? null
						: instance("app-" + number % 11, id, random.nextInt(60_000), InstanceStatus.UP));
			}
			apply(list(now).changes(now - MINUTE / 2, now), client);
			Map<String, JsonNode> whole = new HashMap<>();
			apply(this.kept.all(), whole);
			assertThat(client).isEqualTo(whole).hasSameSizeAs(this.instances);
			this.instances.forEach((id, each) -> assertThat(whole.get(id)).hasToString(each.json().toString()));
		}
	}

	private static void apply(EurekaDocument document, Map<String, JsonNode> client) throws IOException {
		JsonNode json = JsonMapper.shared().readTree(text(document)).get("applications");
		for (Format form : Format.values()) {
			// The stream checks the length and the checksum.
			assertThat(new GZIPInputStream(new ByteArrayInputStream(document.bytes(form, true))).readAllBytes())
				.isEqualTo(document.bytes(form, false));
		}
		assertThat(document.bytes(Format.XML, false)).asString(StandardCharsets.UTF_8)
			.isEqualTo(EurekaXml.of("applications", json));
		assertThat(json.get("application").values()).extracting((each) -> each.get("name")).doesNotHaveDuplicates();
		for (JsonNode application : json.get("application")) {
			for (JsonNode each : application.get("instance")) {
				assertThat(each.get("app")).isEqualTo(application.get("name"));
				client.compute(each.get("instanceId").asString(),
						(id, before) -> each.get("actionType").asString().equals("DELETED") ? null : each);
			}
		}
		assertThat(json.get("apps__hashcode").asString()).isEqualTo("UP_" + client.size() + "_");
	}

	private void put(String id) {
		this.instances.put(id, instance("bikesvc", id, 1, InstanceStatus.UP));
	}

	private static EurekaInstance instance(String service, String id, int number, InstanceStatus status) {
		Instance instance = new Instance(id, service, null, "/servers/" + id, "127.0.0.1", number + 1, false, status,
				Map.of(), null, Layout.SEQUENTIAL, number, null, null, false, null);
		return EurekaInstance.of(instance, 0, EurekaInstance.generateFields(instance, "127.0.0.1", number + 1), null,
				EurekaInstance.ADDED);
	}

	private EurekaList list(long now) {
		List<EurekaInstance> before = this.listed;
		this.listed = List.copyOf(this.instances.values());
		this.kept.applyChanges(before.stream().filter((each) -> !this.listed.contains(each)).toList(),
				this.listed.stream().filter((each) -> !before.contains(each)).toList(), now);
		return this.kept;
	}

	private static String text(EurekaDocument document) {
		return new String(document.bytes(Format.JSON, false), StandardCharsets.UTF_8);
	}

	/** Counts how often it is written. */
	record Counted(AtomicInteger written) {

		@JsonValue
		int number() {
			return this.written.incrementAndGet();
		}

	}

}
