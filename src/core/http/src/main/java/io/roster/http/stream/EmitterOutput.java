package io.roster.http.stream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.MediaType;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter.DataWithMediaType;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Writes the events of one stream through Spring MVC. Called by one thread at a time.
 */
final class EmitterOutput {

	private static final int PART_BYTES = 4 * 1024;

	private final SseEmitter emitter;

	private final ObjectWriter json;

	EmitterOutput(SseEmitter emitter, JsonMapper json) {
		this.emitter = emitter;
		this.json = json.writer().without(SerializationFeature.INDENT_OUTPUT);
	}

	/**
	 * Writes an event with its data as one line of JSON, blocking while the client is not
	 * reading.
	 * @throws IOException if the write fails or the request has already ended
	 */
	void write(StreamEvent event) throws IOException {
		EventBuffer buffer = new EventBuffer();
		buffer.write(event.prefix().getBytes(StandardCharsets.UTF_8));
		try {
			this.json.writeValue(buffer, event.data().get());
		}
		catch (JacksonException ex) {
			if (ex.getCause() instanceof IOException cause) {
				throw cause;
			}
			throw ex;
		}
		buffer.write(StreamEvent.END.getBytes(StandardCharsets.UTF_8));
		buffer.send();
	}

	void end() {
		this.emitter.complete();
	}

	/**
	 * Sends a small event at once, because the emitter flushes each part. Sends a large
	 * event in parts, so that a stalled client does not keep all of it in memory.
	 */
	private final class EventBuffer extends OutputStream {

		private final ByteArrayOutputStream part = new ByteArrayOutputStream();

		@Override
		public void write(int value) {
			this.part.write(value);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			this.part.write(bytes, offset, length);
			if (this.part.size() >= PART_BYTES) {
				send();
			}
		}

		void send() throws IOException {
			DataWithMediaType data = new DataWithMediaType(this.part.toByteArray(), MediaType.APPLICATION_OCTET_STREAM);
			this.part.reset();
			try {
				EmitterOutput.this.emitter.send(Set.of(data));
			}
			catch (IllegalStateException ex) {
				throw new IOException("The request has ended", ex);
			}
		}

	}

}
