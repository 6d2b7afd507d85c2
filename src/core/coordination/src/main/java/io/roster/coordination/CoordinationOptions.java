package io.roster.coordination;

import java.time.Duration;
import java.util.Objects;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The timing options, credentials and TLS settings of a {@link Coordination}.
 *
 * @param ticker a monotonic clock in nanoseconds, used for the age of mirrors and for
 * retry delays
 * @param heartbeat the idle time after which a mirror checks the server. A mirror becomes
 * stale after three heartbeats without a response
 * @param access the credentials of this process and the ACLs of the znodes it creates
 * @param tls the TLS settings, or {@code null} for unencrypted connections. For a client
 * that is created elsewhere, also call {@link ClientTls#applyTo}
 */
public record CoordinationOptions(LongSupplier ticker, Duration heartbeat, ZnodeAccess access,
		@Nullable ClientTls tls) {

	/**
	 * Creates options, validating the given values.
	 * @throws IllegalArgumentException if the heartbeat is not positive
	 */
	public CoordinationOptions {
		Objects.requireNonNull(ticker);
		if (heartbeat.isNegative() || heartbeat.isZero()) {
			throw new IllegalArgumentException("The heartbeat must be longer than zero, and is " + heartbeat);
		}
	}

	/**
	 * Creates options without credentials or TLS.
	 * @param ticker a monotonic clock in nanoseconds
	 * @param heartbeat the idle time after which a mirror checks the server
	 */
	public CoordinationOptions(LongSupplier ticker, Duration heartbeat) {
		this(ticker, heartbeat, ZnodeAccess.open(), null);
	}

	/**
	 * Returns the default options: the JVM's monotonic clock, a heartbeat of one second,
	 * and no credentials or TLS.
	 * @return the default options
	 */
	public static CoordinationOptions defaults() {
		return new CoordinationOptions(System::nanoTime, Duration.ofSeconds(1));
	}

	/**
	 * Returns a copy of these options with the given access settings.
	 * @param access the credentials of this process and the ACLs of the znodes it creates
	 * @return the new options
	 */
	public CoordinationOptions withAccess(ZnodeAccess access) {
		return new CoordinationOptions(this.ticker, this.heartbeat, access, this.tls);
	}

	/**
	 * Returns a copy of these options with the given TLS settings.
	 * @param tls the TLS settings, or {@code null} for unencrypted connections
	 * @return the new options
	 */
	public CoordinationOptions withTls(@Nullable ClientTls tls) {
		return new CoordinationOptions(this.ticker, this.heartbeat, this.access, tls);
	}

}
