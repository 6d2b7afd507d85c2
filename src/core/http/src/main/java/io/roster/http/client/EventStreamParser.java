package io.roster.http.client;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;

/**
 * Parses one stream of server-sent events from a Roster server. Reports an event at its
 * data line, because Roster writes the name first, and the data on a single line. Not
 * thread-safe.
 */
public final class EventStreamParser {

	private static final String EVENT = "event:";

	private static final String DATA = "data:";

	private final BiConsumer<String, String> listener;

	private final ByteArrayOutputStream incompleteLine = new ByteArrayOutputStream();

	private String eventName = "";

	/**
	 * Creates a parser.
	 * @param listener receives the name and the data of each event, on the thread that
	 * supplies the input
	 */
	public EventStreamParser(BiConsumer<String, String> listener) {
		this.listener = listener;
	}

	/**
	 * Parses each line that the given bytes complete.
	 * @param chunk the next bytes of the stream
	 * @param maxLineBytes the length at which a line is truncated
	 */
	public void parseChunk(byte[] chunk, int maxLineBytes) {
		for (byte next : chunk) {
			if (next == '\n') {
				parseLine(this.incompleteLine.toString(StandardCharsets.UTF_8));
				this.incompleteLine.reset();
			}
			else if (this.incompleteLine.size() < maxLineBytes) {
				this.incompleteLine.write(next);
			}
		}
	}

	/**
	 * Parses a line, and ignores it unless it has the name or the data of an event.
	 * @param line the next line of the stream
	 */
	public void parseLine(String line) {
		if (line.startsWith(EVENT)) {
			this.eventName = line.substring(EVENT.length()).strip();
		}
		else if (line.startsWith(DATA)) {
			this.listener.accept(this.eventName, line.substring(DATA.length()).strip());
		}
	}

}
