package io.roster.locks.queue;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.roster.locks.AcquireRequest;
import io.roster.locks.Claim;
import io.roster.locks.Mode;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * What stands in the node of a lease, as JSON. Unknown fields are ignored, so that
 * replicas of two versions can share a queue.
 * <p>
 * The node is not one of ZooKeeper's TTL nodes. Each server would need a property for
 * them, their age counts from the last write, also while the lease still waits, and they
 * go by the servers' wall clocks.
 *
 * @param owner who asked for it
 * @param mode how it wants the lock
 * @param ttlMs the TTL in milliseconds
 * @param metadata as the client gave it
 * @param revoked why an operator has revoked it, or {@code null}: then it is not renewed
 * any more
 * @param principal to whom the lease belongs, {@code null} for anyone: it stands in the
 * node from its creation and never changes, so that who has read it once knows it
 * @param locks the names of all its locks, as they were asked for, where the lease is one
 * of several at once; {@code null} for the lease of one lock. It never changes either
 * @param ending {@code true} if its client has let it end: the TTL counts from then, and
 * the lease is not renewed any more. {@code null} for all others
 * @param principalType the type of the principal's credentials. It is {@code null} if a
 * replica of 0.1.0-preview.2 or older has written the node: then the name alone counts
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LeaseData(@Nullable String owner, Mode mode, long ttlMs, Map<String, String> metadata,
		@Nullable String revoked, @Nullable String principal, @Nullable List<String> locks, @Nullable Boolean ending,
		@Nullable String principalType) {

	/** Where the nanoseconds of 64 bits, and sums of them, are far from their end. */
	public static final Duration LONGEST_TTL = Duration.ofDays(36_500);

	/** By default, Jackson ignores the fields that a later version adds. */
	private static final JsonMapper JSON = JsonMapper.shared();

	private static final ObjectWriter WRITER = JSON.writerFor(LeaseData.class);

	@SuppressWarnings("NullAway") // Jackson leaves out what the JSON does not have
	public LeaseData {
		metadata = (metadata != null) ? Map.copyOf(metadata) : Map.of();
		principal = Claim.normal(principal);
		locks = (locks != null && !locks.isEmpty()) ? List.copyOf(locks) : null;
	}

	/**
	 * What a request wants.
	 * @param request the request
	 * @return the data of a new lease
	 */
	public static LeaseData of(AcquireRequest request) {
		return new LeaseData(request.owner(), request.mode(), request.ttl().toMillis(), request.metadata(), null,
				request.principal(), (request.locks().size() > 1) ? request.locks() : null, null,
				request.principalType());
	}

	/**
	 * Reads the data of a node that is named as a lease's.
	 * @param bytes the data
	 * @return the lease, or {@code null} if the node is somebody else's
	 */
	@SuppressWarnings("ConstantValue") // Jackson does not know that the mode is not null
	public static @Nullable LeaseData parse(byte @Nullable [] bytes) {
		if (bytes == null) {
			return null;
		}
		try {
			LeaseData data = JSON.readValue(bytes, LeaseData.class);
			boolean isLease = data != null && data.mode != null && data.ttlMs > 0
					&& data.ttlMs <= LONGEST_TTL.toMillis();
			return isLease ? data : null;
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	/**
	 * The same, revoked.
	 * @param reason why
	 * @return the data
	 */
	public LeaseData revoked(String reason) {
		return new LeaseData(this.owner, this.mode, this.ttlMs, this.metadata, reason, this.principal, this.locks,
				this.ending, this.principalType);
	}

	/**
	 * The same, which ends after a time.
	 * @param time the time, which counts from the write
	 * @return the data
	 */
	public LeaseData endingAfter(Duration time) {
		return new LeaseData(this.owner, this.mode, Math.max(1, time.toMillis()), this.metadata, this.revoked,
				this.principal, this.locks, true, this.principalType);
	}

	/**
	 * Whether its client has let it end.
	 * @return whether it is not renewed any more
	 */
	public boolean ends() {
		return Boolean.TRUE.equals(this.ending);
	}

	/**
	 * What a request wants, in a node that is there: it stays whose it is, and its TTL
	 * may grow, never shrink. A copy of an earlier request, which was on its way for
	 * long, must not shorten the time that a holder counts on.
	 * @param node what stands in the node
	 * @return what is to stand there
	 */
	public LeaseData mergedInto(LeaseData node) {
		return new LeaseData(this.owner, this.mode, Math.max(this.ttlMs, node.ttlMs), this.metadata, this.revoked,
				node.principal, node.locks, node.ending, node.principalType);
	}

	/**
	 * Writes it.
	 * @return JSON
	 */
	public byte[] bytes() {
		return WRITER.writeValueAsBytes(this);
	}

	/**
	 * How long the lease lives after each write.
	 * @return the TTL
	 */
	public Duration ttl() {
		return Duration.ofMillis(this.ttlMs);
	}

	/**
	 * The TTL in nanoseconds.
	 * @return the TTL
	 */
	public long ttlNanos() {
		return ttl().toNanos();
	}

}
