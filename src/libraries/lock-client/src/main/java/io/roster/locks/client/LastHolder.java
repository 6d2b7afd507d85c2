package io.roster.locks.client;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

import io.roster.locks.Holder;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the holder that has last kept a request from its lock. The lock service names
 * that holder in its answer, so no further request is sent. Intended for internal use by
 * Roster.
 */
public final class LastHolder {

	/** Another client chooses its owner, which must not forge the lines of a log. */
	private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

	private volatile @Nullable Holder holder;

	/**
	 * Acquires locks like {@link LockClient#tryAcquireAsync}, and remembers the holder if
	 * one is busy.
	 * @param client the lock client to use
	 * @param locks the name of one lock or of several
	 * @param options the options of the lease
	 * @return a future that completes with the locks, or with empty if the wait has
	 * passed
	 */
	public CompletableFuture<Optional<HeldLock>> tryAcquireAsync(LockClient client, List<String> locks,
			AcquireOptions options) {
		return client.tryAcquireAsync(locks, options, this::remember);
	}

	/**
	 * Remembers the first of the holders of a busy lock.
	 * @param holders the holders that the lock service has named
	 */
	public void remember(LockHolders holders) {
		this.holder = holders.first();
	}

	/**
	 * Returns the owner of the holder.
	 * @return the owner without unprintable characters, or {@code null} if it is unknown
	 */
	public @Nullable String owner() {
		Holder last = this.holder;
		return (last != null && last.owner() != null) ? printable(last.owner()) : null;
	}

	/**
	 * Adds the holder, and how long it has held the lock, to a message.
	 * @param message a message about the busy lock, without a final period
	 * @return the longer message, or the same one if no holder was named
	 */
	public String addTo(String message) {
		Holder last = this.holder;
		if (last == null) {
			return message;
		}
		String owner = (last.owner() != null) ? printable(last.owner()) : "an unknown owner";
		Duration time = Duration.ofMillis(last.sinceMs());
		if (time.toSeconds() > 0) {
			time = time.truncatedTo(ChronoUnit.SECONDS);
		}
		// A replica counts only the time since its own start.
		return "%s: %s has held %s for at least %s".formatted(message, owner, printable(last.lock()), time);
	}

	private static String printable(String text) {
		return UNPRINTABLE.matcher(text).replaceAll("?");
	}

}
