package io.roster.ensemble;

import java.time.Duration;

import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import org.awaitility.Awaitility;

/** Asks the members again if one answers too late, as on a busy machine. */
public final class PatientSurvey {

	private static final Duration BOUND = Duration.ofSeconds(30);

	private PatientSurvey() {
	}

	public static EnsembleStatus status(LocalEnsemble ensemble) {
		return Awaitility.await()
			.atMost(BOUND)
			.until(ensemble::status, (status) -> status.members().stream().noneMatch(PatientSurvey::isLate));
	}

	/** One that serves but has no id was late with its configuration. */
	private static boolean isLate(MemberStatus member) {
		return "does not answer in time".equals(member.problem()) || (member.isServing() && member.id() == null);
	}

	static int leaderId(LocalEnsemble ensemble) {
		return Awaitility.await()
			.atMost(BOUND)
			.ignoreException(IllegalStateException.class)
			.until(ensemble::leaderId, (id) -> id > 0);
	}

}
