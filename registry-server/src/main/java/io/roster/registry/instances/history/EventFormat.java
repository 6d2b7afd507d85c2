package io.roster.registry.instances.history;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

import io.roster.coordination.Node;
import io.roster.registry.instances.history.InstanceEvents.KnownInstance;
import lombok.extern.slf4j.Slf4j;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes the znodes of the history, which contain events or known instances as
 * gzip-compressed JSON.
 */
@Slf4j
final class EventFormat {

	/** Ignores unknown fields, which a later version may write. */
	private static final JsonMapper JSON = JsonMapper.shared();

	private EventFormat() {
	}

	/**
	 * Reads the events in a znode, or none if its data is missing or malformed. An event
	 * without a zxid, which no replica observed directly, gets the zxid that created the
	 * znode. That zxid is later than all previously published events, and is the same on
	 * all replicas.
	 */
	static List<EventRecord> readEvents(Node node) {
		return Arrays.stream(read(node, EventRecord[].class, new EventRecord[0]))
			.map((event) -> withDefaultZxid(event, node.czxid()))
			.toList();
	}

	private static EventRecord withDefaultZxid(EventRecord event, long defaultZxid) {
		if (event.zxid() == Node.UNKNOWN) {
			return event.withZxid(defaultZxid);
		}
		return event;
	}

	/**
	 * Reads the instances that were registered when the given state znode was written, or
	 * none if its data is missing or malformed.
	 */
	static List<KnownInstance> readInstances(Node node) {
		return List.of(read(node, KnownInstance[].class, new KnownInstance[0]));
	}

	/**
	 * Serializes the values as gzip-compressed JSON.
	 */
	static byte[] write(Collection<?> values) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
			gzip.write(JSON.writeValueAsBytes(values));
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to compress the history in memory", ex);
		}
		return bytes.toByteArray();
	}

	private static <T> T read(Node node, Class<T> type, T fallback) {
		byte[] data = node.data();
		if (data == null) {
			return fallback;
		}
		try (GZIPInputStream gzip = new GZIPInputStream(new ByteArrayInputStream(data))) {
			T value = JSON.readValue(gzip, type);
			return (value != null) ? value : fallback;
		}
		catch (IOException | JacksonException ex) {
			log.warn("Ignoring {}, which is not a valid history record", node.path(), ex);
			return fallback;
		}
	}

}
