package io.roster.http.stream;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;

import org.springframework.http.MediaType;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter.DataWithMediaType;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * A {@link StreamOutput} that writes events through Spring MVC. The request stays open
 * and retains all its objects.
 *
 * @param emitter the emitter that writes to the client
 */
record EmitterOutput(SseEmitter emitter) implements StreamOutput {

	private static final MediaType TEXT = new MediaType("text", "plain", StandardCharsets.UTF_8);

	/**
	 * Sends the event through the emitter, with its data as JSON.
	 * @throws IOException if the write fails or the request has already ended
	 */
	@Override
	public void write(StreamEvent event) throws IOException {
		Set<DataWithMediaType> parts = new LinkedHashSet<>();
		parts.add(new DataWithMediaType(event.prefix(), TEXT));
		parts.add(new DataWithMediaType(event.data().get(), MediaType.APPLICATION_JSON));
		parts.add(new DataWithMediaType(StreamEvent.END, TEXT));
		try {
			this.emitter.send(parts);
		}
		catch (IllegalStateException ex) {
			throw new IOException("The request has ended", ex);
		}
	}

	@Override
	public void end() {
		this.emitter.complete();
	}

	/**
	 * Completes the emitter with the given error.
	 */
	@Override
	public void fail(Throwable cause) {
		this.emitter.completeWithError(cause);
	}

}
