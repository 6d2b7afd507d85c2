package io.roster.registry.instances.check;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import io.roster.registry.instances.replicas.CheckReport;
import io.roster.registry.instances.replicas.CheckReport.Unreachable;
import io.roster.registry.instances.replicas.ReplicaMembership;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

/**
 * Makes the calls that {@link StepAsideRule} asks for, and publishes its reports.
 * Confined to the timer thread of the checks, except for the network calls.
 */
@Slf4j
@RequiredArgsConstructor
final class StepAsideDriver {

	/** Ends a call just before TCP would repeat its first packet. */
	private static final Duration TIMEOUT = Duration.ofMillis(900);

	private final StepAsideRule rule;

	private final ReplicaMembership replicas;

	private final Supplier<String> replicaName;

	private final ProbeCalls calls;

	/** Not shared with the checks, which a sample must not delay. */
	private final CallThreads callThreads;

	private final Executor timerThread;

	private final Set<String> callsInProgress = new HashSet<>();

	private boolean aside;

	private long othersAside;

	/**
	 * Runs one round of the rule.
	 * @return whether another replica has stepped aside since the last round
	 */
	boolean runRound() {
		List<CheckReport> others = this.replicas.reportsOfOthers();
		for (String address : this.rule.beginRound(others, System.nanoTime())) {
			if (this.callsInProgress.add(address)) {
				this.callThreads.execute("", () -> tryAddress(address));
			}
		}
		CheckReport report = this.rule.report(this.replicaName.get());
		this.replicas.report(report);
		logChange(report.unreachable());
		long before = this.othersAside;
		this.othersAside = others.stream().filter((other) -> other.unreachable() != null).count();
		return this.othersAside > before;
	}

	private void tryAddress(String address) {
		try {
			boolean connected = this.calls.canConnect(address, TIMEOUT);
			this.timerThread.execute(() -> this.rule.tried(address, connected));
		}
		finally {
			this.timerThread.execute(() -> this.callsInProgress.remove(address));
		}
	}

	private void logChange(@Nullable Unreachable unreachable) {
		if (unreachable != null && !this.aside) {
			log.warn("This replica cannot reach instances that another replica reaches, such as {}. "
					+ "It leaves its health checks to the replicas without this fault. "
					+ "Check the network of this machine", unreachable.example());
		}
		else if (unreachable == null && this.aside) {
			log.info("This replica makes its health checks again");
		}
		this.aside = unreachable != null;
	}

}
