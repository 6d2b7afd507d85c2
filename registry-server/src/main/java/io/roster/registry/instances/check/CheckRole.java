package io.roster.registry.instances.check;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.function.LongSupplier;

import io.roster.registry.instances.check.CheckReport.Opinion;
import io.roster.registry.instances.check.CheckingReplicas.Checkers;
import io.roster.registry.instances.check.SecondOpinions.CheckedInstance;
import io.roster.registry.instances.registration.Probe;
import org.jspecify.annotations.Nullable;

/**
 * The role of this replica in one health check. A call without an answer may be the fault
 * of the caller, so two replicas share a check:
 * <ol>
 * <li>The <em>first</em> replica calls the instance. If it gets no answer, it publishes a
 * question.</li>
 * <li>While the question is open, the <em>second</em> replica also calls the instance,
 * and publishes its opinion.</li>
 * <li>Once the second replica gets an answer, it stores the results in place of the
 * first. Otherwise the first replica stores the failure, as it also does if no opinion
 * arrives within a second.</li>
 * <li>The first replica keeps calling. Its next answer ends the question.</li>
 * </ol>
 * This class is not thread-safe.
 */
final class CheckRole {

	/**
	 * How long a failure waits for an opinion, counted from the question.
	 */
	private static final Duration MAX_WAIT = Duration.ofSeconds(1);

	/**
	 * The number of consecutive calls that must fail while the second replica gets
	 * answers, before this replica reports itself. Fewer also fail if an instance is
	 * restarting or overloaded.
	 */
	private static final int CONTRADICTED_CALLS = 3;

	private final CheckingReplicas replicas;

	private final SecondOpinions opinions;

	private final LongSupplier ticker;

	private final CheckedInstance instance;

	private final String key;

	private Position position = Position.NONE;

	private boolean asking;

	private long askedAtNanos;

	/** The process of the second replica, while this replica is the first. */
	private @Nullable String secondProcess;

	private Opinion secondOpinion = Opinion.NONE;

	private boolean answeringAtCallStart;

	private int contradictedCalls;

	CheckRole(CheckingReplicas replicas, SecondOpinions opinions, LongSupplier ticker, String registrationId,
			String checkId, Probe probe) {
		this.replicas = replicas;
		this.opinions = opinions;
		this.ticker = ticker;
		this.instance = new CheckedInstance(registrationId, probe.authority());
		byte[] identity = (registrationId + " " + checkId + " " + probe).getBytes(StandardCharsets.UTF_8);
		this.key = Long.toUnsignedString(UUID.nameUUIDFromBytes(identity).getLeastSignificantBits(),
				Character.MAX_RADIX);
	}

	/**
	 * Returns a short name of the check, which is the same on all replicas.
	 */
	String key() {
		return this.key;
	}

	/**
	 * Reads the current assignment, and the other replica's question or opinion.
	 */
	void refresh() {
		Checkers checkers = this.replicas.checkersOf(this.instance.registrationId());
		Position current = positionAmong(checkers);
		if (current != this.position) {
			withdraw();
			this.position = current;
		}
		if (current == Position.FIRST) {
			readOpinion(checkers.second());
		}
	}

	private Position positionAmong(Checkers checkers) {
		if (checkers.isFirst()) {
			return Position.FIRST;
		}
		ReplicaState first = checkers.first();
		boolean isAsked = checkers.isSecond() && first != null && first.checks().questions().contains(this.key);
		return isAsked ? Position.SECOND : Position.NONE;
	}

	private void readOpinion(@Nullable ReplicaState second) {
		this.secondOpinion = Opinion.NONE;
		if (second == null) {
			this.secondProcess = null;
		}
		else {
			if (!second.process().equals(this.secondProcess)) {
				this.secondProcess = second.process();
				this.askedAtNanos = this.ticker.getAsLong();
			}
			if (this.asking) {
				this.secondOpinion = second.checks().opinionOn(this.key);
			}
		}
		if (!isContradicted()) {
			resetContradictions();
		}
	}

	/**
	 * Returns whether this replica calls the instance.
	 */
	boolean calls() {
		return this.position != Position.NONE;
	}

	/**
	 * Returns whether this replica has been asked, and has not given an opinion yet.
	 */
	boolean owesOpinion() {
		return this.position == Position.SECOND && this.opinions.opinionOn(this.key) == Opinion.NONE;
	}

	/**
	 * Returns whether this replica stores the results in place of the first replica.
	 */
	boolean hasTakenOver() {
		return this.position == Position.SECOND && this.opinions.opinionOn(this.key).takesOver();
	}

	/**
	 * Returns whether this replica stores its results.
	 */
	boolean decides() {
		return hasTakenOver() || (this.position == Position.FIRST && !this.secondOpinion.takesOver());
	}

	/**
	 * Returns whether the second replica gets the answers that this replica misses.
	 */
	boolean isContradicted() {
		return this.secondOpinion == Opinion.ANSWERING;
	}

	/**
	 * Returns how much longer a failure must wait for the second opinion.
	 * @return the time in nanoseconds, or 0 if there is nothing to wait for
	 */
	long remainingWaitNanos() {
		boolean expectsOpinion = this.asking && this.secondProcess != null && this.secondOpinion == Opinion.NONE;
		if (!expectsOpinion) {
			return 0;
		}
		return Math.max(0, MAX_WAIT.toNanos() - (this.ticker.getAsLong() - this.askedAtNanos));
	}

	void callStarted() {
		this.answeringAtCallStart = isContradicted();
	}

	/**
	 * Asks the second replica, if this replica is the first. A question during a slow
	 * call brings the opinion before the call times out.
	 */
	void ask() {
		if (this.position == Position.FIRST && !this.asking) {
			this.asking = true;
			this.askedAtNanos = this.ticker.getAsLong();
			this.opinions.ask(this.key);
		}
	}

	/**
	 * Updates the question or the opinion of this replica after a call.
	 * @param answered whether the instance answered, with any status
	 */
	void callEnded(boolean answered) {
		if (this.position == Position.SECOND) {
			Opinion withoutAnswer = hasTakenOver() ? Opinion.LOST : Opinion.SILENT;
			this.opinions.give(this.key, answered ? Opinion.ANSWERING : withoutAnswer);
		}
		else if (answered) {
			withdraw();
		}
		else {
			ask();
			countContradiction();
		}
	}

	private void countContradiction() {
		if (this.answeringAtCallStart) {
			this.contradictedCalls++;
		}
		if (this.contradictedCalls >= CONTRADICTED_CALLS) {
			this.opinions.markUnreachable(this.key, this.instance);
		}
	}

	private void resetContradictions() {
		this.answeringAtCallStart = false;
		this.contradictedCalls = 0;
		this.opinions.unmarkUnreachable(this.key);
	}

	/**
	 * Withdraws the question or the opinion of this replica.
	 */
	void withdraw() {
		this.asking = false;
		this.secondOpinion = Opinion.NONE;
		resetContradictions();
		this.opinions.withdraw(this.key);
	}

	private enum Position {

		FIRST, SECOND, NONE

	}

}
