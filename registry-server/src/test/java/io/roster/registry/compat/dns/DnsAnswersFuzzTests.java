package io.roster.registry.compat.dns;

import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.roster.coordination.Coordination;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.directory.Directory;
import io.roster.ensemble.Clients;
import io.roster.ensemble.LocalEnsemble;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;

import static org.assertj.core.api.Assertions.assertThat;

/** Whatever has the header of a query is answered, and never with another query. */
class DnsAnswersFuzzTests {

	private static final LocalEnsemble ensemble = LocalEnsemble.start(1);

	private static final Coordination coordination = Coordination.connect(ensemble.connectString(), Clients.SESSION);

	private static final Directory directory = Directory
		.over(coordination.mirror("/servers", MirrorOptions.withData()));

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

	static Stream<byte[]> seeds() {
		String question = "0672 6f73 7465 7200 00ff 0001";
		return Stream
			.of("", "00", "0001 8000 0001 0000 0000 0000" + question, "0001 0000 0001 0000 0000 0000" + question,
					"0001 0000 0001 0000 0000 0001" + question + "0000 2904 d000 0000 0000 0400 0800 00",
					"0001 0000 0001 0000 0000 0001" + question + "0000 2904 d000 0000 0000 0800 0800 0400 0120 ff",
					"0001 0000 0001 0000 0000 0001" + question + "0000 fa00 ff00 0000 0000 0200 00",
					"0001 0000 0001 0001 0000 0000" + question + "0000 1000 0100 0000 0000 0105",
					"0001 0000 0001 0001 0000 0000" + question + "0000 0100 0180 0000 0000 0401 0203 04",
					"0001 0200 ffff 0000 0000 0000" + question, "0001 7800 0000 0000 0000 0000")
			.map((hex) -> HexFormat.of().parseHex(hex.replace(" ", "")));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isAnsweredOrIgnored(byte[] query) throws Exception {
		for (byte[] answer : new byte[][] { answers.answerUdp(query), answers.answerTcp(query) }) {
			assertThat(answer != null).isEqualTo(query.length >= 12 && query[2] >= 0);
			if (answer != null) {
				Message read = new Message(answer);
				assertThat(read.getHeader().getFlag(Flags.QR)).isTrue();
				assertThat(answer).startsWith(query[0], query[1]);
			}
		}
	}

}
