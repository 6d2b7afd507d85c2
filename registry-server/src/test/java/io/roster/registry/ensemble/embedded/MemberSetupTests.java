package io.roster.registry.ensemble.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.roster.coordination.DigestCredentials;
import io.roster.coordination.ZnodeAccess;
import io.roster.ensemble.EmbeddedMember;
import io.roster.ensemble.FreePorts;
import io.roster.ensemble.LocalEnsemble;
import io.roster.ensemble.MemberConfig;
import io.roster.ensemble.MemberTiming;
import io.roster.ensemble.MemberTls;
import io.roster.ensemble.MemberTls.Mode;
import io.roster.ensemble.TestCertificates;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

@Isolated("the settings of members with TLS are those of the whole JVM")
class MemberSetupTests {

	private static final ZnodeAccess ACCESS = ZnodeAccess.as(new DigestCredentials("roster", "secret"));

	@TempDir
	Path data;

	@Test
	void aMemberFindsItsPositionByTheNamesOfItsHost() {
		MemberConfig config = config(List.of("203.0.113.1", "localhost", "203.0.113.3"), null, ACCESS);
		assertThat(config.id()).isEqualTo(2);
		assertThat(config.toProperties()).containsEntry("server.3", "203.0.113.3:2888:3888:participant;0.0.0.0:2181");
	}

	@Test
	void aFollowerWaitsForALateLeader() {
		assertThat(config(List.of("localhost"), null, ACCESS).toProperties())
			.containsEntry("leaderConnectDelayDuringRetryMs", "1000");
	}

	@Test
	void aListWithoutThisHostIsRefused() {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> config(List.of("203.0.113.1", "203.0.113.2"), null, ACCESS))
			.withMessageContaining("0 of the names 203.0.113.1, 203.0.113.2 are names of this host");
	}

	@Test
	void aMemberWithoutCredentialsIsNotOpenedToTheNetwork() {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> config(List.of("localhost"), null, ZnodeAccess.open()))
			.withMessageContaining("roster.zookeeper.username");
	}

	@Test
	void aCertificateIsNoLoginForTheOtherMembers() {
		ZnodeAccess certificate = ZnodeAccess.as(new DigestCredentials("CN=roster", ""));
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> config(List.of("localhost"), null, certificate))
			.withMessageContaining("roster.zookeeper.password");
	}

	@ParameterizedTest
	@EnumSource(names = { "OFFERED", "PREFERRED" })
	void aCertificateFromTheSecretIsNoLoginWhileMembersMayConnectWithoutTls(Mode mode) {
		EmbeddedProperties properties = new EmbeddedProperties(2181, this.data, List.of("localhost"), 1, mode, false,
				Duration.ofSeconds(20));
		MemberSetup setup = new MemberSetup(properties, ZnodeAccess.as(new DigestCredentials("CN=roster", "")), true);
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class).isThrownBy(setup::toConfig)
			.withMessageContaining("roster.embedded.tls=required");
	}

	@Test
	void membersWithCredentialsLogInToEachOther() throws Exception {
		startThree(null);
	}

	@Test
	@Tag("slow")
	void membersLogInToEachOtherByTls() throws Exception {
		TestCertificates own = TestCertificates.create(this.data, "member");
		startThree(new MemberTls(() -> own.context(own), Mode.REQUIRED, true));
	}

	@Test
	void theDefaultTimingIsThatOfZooKeeper() {
		assertThat(bind(Map.of()).timing()).isEqualTo(MemberTiming.DEFAULTS);
	}

	@ParameterizedTest
	@CsvSource({ "10s, 5", "61s, 31", "1h, 1800" })
	void theInitLimitIsRoundedUpToTicks(String limit, int ticks) {
		assertThat(bind(Map.of("roster.embedded.init-limit", limit)).timing())
			.isEqualTo(MemberTiming.ofTicks(Duration.ofSeconds(2), ticks, 5));
	}

	@ParameterizedTest
	@ValueSource(strings = { "30", "-1s", "9s", "61m" })
	void anInitLimitOutsideItsRangeIsRefused(String limit) {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> bind(Map.of("roster.embedded.init-limit", limit)))
			.withMessageContainingAll("roster.embedded.init-limit", "from 10s to 1h");
	}

	private MemberConfig bind(Map<String, String> values) {
		MapConfigurationPropertySource source = new MapConfigurationPropertySource(values);
		source.put("roster.embedded.members", "localhost");
		source.put("roster.embedded.data-dir", this.data);
		EmbeddedProperties properties = new Binder(source).bindOrCreate("roster.embedded", EmbeddedProperties.class);
		return new MemberSetup(properties, ACCESS, false).toConfig();
	}

	private void startThree(@Nullable MemberTls tls) throws InterruptedException {
		List<String> members = Stream.generate(
				() -> "127.0.0.1:%d:%d;127.0.0.1:%d".formatted(FreePorts.next(), FreePorts.next(), FreePorts.next()))
			.limit(3)
			.toList();
		List<EmbeddedMember> running = IntStream.rangeClosed(1, 3)
			.mapToObj((id) -> config(members, id, ACCESS).withTiming(LocalEnsemble.FAST))
			.map((config) -> new EmbeddedMember(config, tls))
			.toList();
		try {
			running.forEach(EmbeddedMember::start);
			running.get(0).awaitQuorum(Duration.ofSeconds(60));
		}
		finally {
			running.forEach(EmbeddedMember::close);
		}
	}

	private MemberConfig config(List<String> members, @Nullable Integer member, ZnodeAccess access) {
		EmbeddedProperties properties = new EmbeddedProperties(2181, this.data.resolve("member-" + member), members,
				member, Mode.REQUIRED, false, Duration.ofSeconds(20));
		return new MemberSetup(properties, access, false).toConfig();
	}

}
