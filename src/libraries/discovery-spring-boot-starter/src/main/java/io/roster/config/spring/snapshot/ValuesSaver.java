package io.roster.config.spring.snapshot;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import io.roster.config.spring.values.StoredValues;
import io.roster.coordination.thread.TaskThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes values to a {@link ValuesFile} on a thread of its own, so that a hanging or full
 * disk stops neither a start nor a push. Consecutive failures are logged once.
 */
public final class ValuesSaver implements AutoCloseable {

	private static final Logger log = LoggerFactory.getLogger(ValuesSaver.class);

	private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

	private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);

	private final TaskThread thread = new TaskThread("roster-config-snapshot");

	private final AtomicReference<@Nullable StoredValues> latest = new AtomicReference<>();

	private final ValuesFile file;

	private final Clock clock;

	private @Nullable StoredValues written;

	private boolean failing;

	public ValuesSaver(ValuesFile file, Clock clock) {
		this.file = file;
		this.clock = clock;
		this.thread.repeat(this::write, RETRY_PAUSE);
	}

	/** Saves the values in the background, unless the file already has them. */
	public void save(StoredValues values) {
		this.latest.set(values);
		this.thread.execute(this::write);
	}

	private void write() {
		StoredValues values = this.latest.get();
		if (values == null || values.equals(this.written)) {
			return;
		}
		try {
			this.file.write(values, this.clock.instant());
			this.written = values;
			if (this.failing) {
				log.info("The snapshot {} is written again", this.file.path());
			}
			this.failing = false;
		}
		catch (IOException | RuntimeException ex) {
			if (!this.failing) {
				log.warn("The snapshot {} cannot be written, so a start without ZooKeeper will have older values "
						+ "or none: {}", this.file.path(), ex.toString());
			}
			this.failing = true;
		}
	}

	/** Waits for up to two seconds until the last values are written. */
	@Override
	public void close() {
		if (!this.thread.finish(CLOSE_TIMEOUT)) {
			log.warn("The snapshot {} was not written in {}", this.file.path(), CLOSE_TIMEOUT);
		}
	}

}
