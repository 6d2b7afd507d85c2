package io.roster.lockservice.direct;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A head ends at the first empty line, has one length at most, and hides no header. */
class RequestHeadFuzzTest {

	static Stream<byte[]> seeds() {
		return Stream.of("", "\r\n", "PUT / HTTP/1.1\r\n\r\n", "PUT HTTP/1.1\r\n\r\n", "PUT / HTTP/1.1\r\nHost: a",
				"PUT /a HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n{}", "PUT / HTTP/1.1\nHost: a\n\n",
				"PUT / HTTP/1.1\r\nContent-Length: 1\r\ncontent-length: 2\r\n\r\n",
				"PUT / HTTP/1.1\r\nContent-Length: +1\r\n\r\n", "PUT / HTTP/1.1\r\nContent-Length: 99999999999\r\n\r\n",
				"PUT / HTTP/1.1\r\nX-Request-Id: a\nTransfer-Encoding: chunked\r\n\r\n",
				"PUT / HTTP/1.1\r\nX-Request-Id: a\r\n b\r\n\r\n")
			.map((text) -> text.getBytes(StandardCharsets.ISO_8859_1));
	}

	@MethodSource("seeds")
	@FuzzTest
	void isPlainOrLeftToTomcat(byte[] data) {
		RequestHead head = RequestHead.parse(data);
		if (head == null) {
			return;
		}
		String text = new String(data, StandardCharsets.ISO_8859_1);
		assertThat(head.length()).isEqualTo(text.indexOf("\r\n\r\n") + 4);
		assertThat(head.bodyLength()).isNotNegative();
		List<String> lines = List.of(text.substring(0, head.length() - 4).split("\r\n", -1));
		assertThat(lines).allMatch((line) -> line.matches("[ -~]+"));
		long lengths = lines.stream()
			.skip(1)
			.filter((line) -> line.toLowerCase(Locale.ROOT).startsWith("content-length:"))
			.count();
		assertThat(lengths).isLessThan(2);
		assertThat(head.likeness().lines().count()).isEqualTo(lines.size() - lengths);
	}

}
