package io.roster.http.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class EventStreamParserTests {

	private final List<String> events = new ArrayList<>();

	private final EventStreamParser parser = new EventStreamParser((name, data) -> this.events.add(name + "=" + data));

	@Test
	void eventsThatArriveByteByByteAreReportedOnceComplete() {
		String stream = ":comment\nevent:added\nid:1\ndata:Zürich\n\nevent: removed\r\ndata: Bern\r\n\r\ndata:Ba";
		for (byte next : stream.getBytes(StandardCharsets.UTF_8)) {
			this.parser.parseChunk(new byte[] { next }, 100);
		}
		assertThat(this.events).containsExactly("added=Zürich", "removed=Bern");
	}

	@Test
	void aLongLineIsTruncatedAndTheNextEventIsComplete() {
		this.parser.parseChunk("event:a\ndata:123456789\n\nevent:b\ndata:1\n\n".getBytes(StandardCharsets.UTF_8), 8);
		assertThat(this.events).containsExactly("a=123", "b=1");
	}

}
