package io.roster.registry.ensemble.members;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

import io.roster.coordination.Coordination;
import io.roster.coordination.DigestCredentials;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Subscription;
import io.roster.coordination.thread.TaskThread;
import io.roster.ensemble.ElectionWatch;
import io.roster.ensemble.EmbeddedMember;
import io.roster.ensemble.MemberConfig;
import io.roster.ensemble.MemberSupervisor;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import jakarta.annotation.PreDestroy;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Monitors the ensemble for other components of this process. Periodically surveys all
 * members, that is, requests their status, and notifies listeners of changes and
 * elections. Listeners of the same kind are called one at a time, and no listener may
 * block.
 */
@Slf4j
@Component
public class EnsembleMonitor {

	/** Limits the load on the members, regardless of the number of callers. */
	private static final Duration CACHE_TIME = Duration.ofMillis(500);

	/**
	 * Windows, and macOS in its stealth mode, drop connections to ports without a
	 * listener, so every follower would look blocked.
	 */
	private static final boolean UNUSED_PORTS_REFUSE = "Linux".equals(System.getProperty("os.name"));

	private final Coordination coordination;

	private final @Nullable EmbeddedMember embedded;

	private final @Nullable MemberSupervisor supervisor;

	private final BlockedPorts blockedPorts = new BlockedPorts(System::nanoTime);

	private final MemberSurvey members;

	private final Mirror mirror;

	private final MemberReports reports;

	private final ElectionRecords records;

	private final MemberChanges memberChanges;

	private final ElectionWatch elections = new ElectionWatch();

	private final List<Consumer<EnsembleView>> viewListeners = new CopyOnWriteArrayList<>();

	private final List<Consumer<ElectionView>> electionListeners = new CopyOnWriteArrayList<>();

	/**
	 * A dedicated thread, because a survey of unresponsive members takes seconds.
	 */
	private final TaskThread thread = new TaskThread("ensemble-survey");

	private final Inspection inspection;

	private final TaskThread inspectionThread = new TaskThread("ensemble-inspection");

	private final Lock lock = new ReentrantLock();

	private volatile @Nullable Survey lastSurvey;

	/**
	 * The significant parts of the view that the listeners last received.
	 */
	private @Nullable List<Object> lastNotifiedState;

	/**
	 * Starts mirroring the stored elections and member data, and schedules the periodic
	 * survey.
	 */
	EnsembleMonitor(Coordination coordination, JsonMapper json, EnsembleProperties properties,
			ObjectProvider<EmbeddedMember> embedded, ObjectProvider<MemberSupervisor> supervisor,
			Inspection inspection) {
		this.inspection = inspection;
		this.coordination = coordination;
		this.embedded = embedded.getIfAvailable();
		this.supervisor = supervisor.getIfAvailable();
		this.members = new MemberSurvey(coordination, properties.observerAddresses(), this.embedded);
		this.records = new ElectionRecords(coordination, json, properties.elections(),
				(election) -> notifyListeners(this.electionListeners, election));
		this.mirror = coordination.mirror(MemberChanges.ROOT, MirrorOptions.withData());
		this.memberChanges = new MemberChanges(this.mirror, json);
		this.reports = new MemberReports(this.mirror, json);
		this.thread.repeat(this::survey, properties.surveyInterval());
		this.inspectionThread.repeat(this::inspect, Inspection.INTERVAL);
	}

	/**
	 * Returns the state of the ensemble at the last survey, without sending any requests.
	 * @return the view, or empty before the first survey
	 */
	public Optional<EnsembleView> ensemble() {
		return Optional.ofNullable(this.lastSurvey).map(Survey::view);
	}

	/**
	 * Returns the recent elections that any replica has observed, without sending any
	 * requests.
	 * @return a limited number of elections, newest first
	 */
	public List<ElectionView> recentElections() {
		return this.records.all();
	}

	/**
	 * Returns when members stopped or resumed responding, as observed by any replica.
	 * Does not send any requests.
	 * @return a limited number of changes, oldest first
	 */
	public List<MemberChange> memberChanges() {
		return this.memberChanges.all();
	}

	/**
	 * Registers a listener for changes of the quorum, the findings, the recorded outages,
	 * or a member's role, epoch, address or version. A member's zxid, connections and
	 * latency change constantly. They reflect the last survey, but do not trigger a
	 * notification on their own.
	 * @param listener the listener to notify after a change, which must not block
	 * @return a subscription that removes the listener when closed
	 */
	public Subscription onChange(Consumer<EnsembleView> listener) {
		this.viewListeners.add(listener);
		return () -> this.viewListeners.remove(listener);
	}

	/**
	 * Registers a listener for elections, regardless of which replica observes them. The
	 * listener receives each new election, and the latest stored election when the
	 * history finishes loading.
	 * @param listener the listener to notify, which must not block
	 * @return a subscription that removes the listener when closed
	 */
	public Subscription onElection(Consumer<ElectionView> listener) {
		this.electionListeners.add(listener);
		return () -> this.electionListeners.remove(listener);
	}

	/**
	 * Returns the current status of the members. Unless the cached survey is fresh, runs
	 * a new one, which also records changes and notifies the listeners of them. Blocks
	 * for a few seconds at most.
	 */
	EnsembleStatus status() {
		return currentSurvey().status();
	}

	/**
	 * Returns the current diagnosis, with the same caching, blocking and side effects as
	 * {@link #status()}.
	 */
	EnsembleView view() {
		return currentSurvey().view();
	}

	/**
	 * Returns the TLS context for querying members that accept TLS, or {@code null} if
	 * TLS is not configured.
	 */
	@Nullable Supplier<SSLContext> tls() {
		return this.members.tls();
	}

	private Survey currentSurvey() {
		this.lock.lock();
		try {
			Survey survey = this.lastSurvey;
			if (survey == null || !isFresh(survey)) {
				EnsembleStatus status = this.members.query();
				Diagnosis.ServerState server = serverState();
				MemberReport ownReport = ownReport(status);
				EnsembleView view = this.inspection.addFindings(diagnose(status, server, ownReport));
				survey = new Survey(status, view, ownReport, server.isConnected(), System.nanoTime());
				this.lastSurvey = survey;
				publishChanges(status, survey.view());
			}
			return survey;
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean isFresh(Survey survey) {
		return System.nanoTime() - survey.endedAt() <= CACHE_TIME.toNanos()
				&& survey.wasConnected() == this.coordination.sessionId().isPresent();
	}

	private EnsembleView diagnose(EnsembleStatus status, Diagnosis.ServerState server,
			@Nullable MemberReport ownReport) {
		Map<Integer, MemberReport> known = new HashMap<>();
		for (MemberStatus member : status.members()) {
			Integer id = member.id();
			if (id != null) {
				readReport(id, status).ifPresent((report) -> known.put(id, report));
			}
		}
		if (this.embedded != null && ownReport != null) {
			known.put(this.embedded.config().id(), ownReport);
		}
		return new Diagnosis(status, this.members.listsAllVoters(status), known, server, this.members::displayAddress)
			.view();
	}

	private Optional<MemberReport> readReport(int member, EnsembleStatus status) {
		if (this.embedded != null && this.mirror.stale() && !status.quorum()) {
			return this.reports.readDuringOutage(member, this.embedded.config().id());
		}
		return this.reports.read(member);
	}

	private Diagnosis.ServerState serverState() {
		boolean isConnected = this.coordination.sessionId().isPresent();
		// An embedded member gives its own reason for refusing connections.
		String refusal = (isConnected || this.embedded == null) ? this.mirror.refusal() : null;
		// An expired certificate stops the members before they try the password.
		boolean membersLogIn = this.embedded != null && !this.inspection.hasExpiredCertificate()
				&& this.coordination.access().own().stream().noneMatch(DigestCredentials::isCertificate);
		return new Diagnosis.ServerState(isConnected, !this.mirror.stale(), refusal, membersLogIn,
				this.coordination.missingChroot());
	}

	private @Nullable MemberReport ownReport(EnsembleStatus status) {
		if (this.embedded == null) {
			return null;
		}
		MemberConfig config = this.embedded.config();
		Optional<MemberStatus> member = status.member(config.id());
		return new MemberReport(member.map(MemberStatus::role).orElse(null),
				member.map(MemberStatus::epoch).orElse(null), LowDisk.of(config.storage().dataLogDir()),
				findBlockedPorts(status));
	}

	private Map<Integer, Integer> findBlockedPorts(EnsembleStatus status) {
		if (this.supervisor == null || !UNUSED_PORTS_REFUSE) {
			return Map.of();
		}
		return this.blockedPorts.observe(status, this.supervisor.silentQuorumPorts());
	}

	private void publishChanges(EnsembleStatus status, EnsembleView view) {
		Optional<ElectionView> election = this.elections.observe(status, Instant.now()).map(ElectionView::of);
		election.ifPresent(this.records::add);
		// Ignore an apparent loss of quorum while this server is connected: members that
		// have reached maxClientCnxns refuse the survey but still serve the session.
		if (status.quorum() || this.coordination.sessionId().isEmpty()) {
			this.memberChanges.recordSurvey(status);
		}
		List<Integer> memberHashes = view.members()
			.stream()
			.map((member) -> Objects.hash(member.id(), member.address(), member.role(), member.epoch(),
					member.version(), member.answers(), member.state()))
			.toList();
		// An outage may be recorded some surveys after the view has shown it.
		List<Object> significantState = Arrays.asList(view.quorum(), view.findings(), memberHashes,
				this.memberChanges.all());
		if (!significantState.equals(this.lastNotifiedState)) {
			this.lastNotifiedState = significantState;
			notifyListeners(this.viewListeners, view);
		}
	}

	private static <T> void notifyListeners(List<Consumer<T>> listeners, T event) {
		for (Consumer<T> listener : listeners) {
			try {
				listener.accept(event);
			}
			catch (RuntimeException | Error ex) {
				log.error("A listener failed to handle an ensemble event", ex);
			}
		}
	}

	private void inspect() {
		Survey survey = this.lastSurvey;
		this.inspection.run((survey != null) ? survey.status() : status(), this.members);
	}

	private void survey() {
		MemberReport ownReport = currentSurvey().ownReport();
		if (this.embedded != null && ownReport != null && this.embedded.config().servers().size() > 1) {
			this.reports.write(this.embedded.config().id(), ownReport);
		}
		this.records.flush();
		this.memberChanges.flush();
	}

	/**
	 * Stops the periodic survey and the mirroring, without storing pending elections or
	 * changes.
	 */
	@PreDestroy
	void close() {
		this.thread.close();
		this.inspectionThread.close();
		this.records.close();
		this.mirror.close();
	}

	/**
	 * The result of querying all members once. The end time is a
	 * {@link System#nanoTime()} value.
	 */
	private record Survey(EnsembleStatus status, EnsembleView view, @Nullable MemberReport ownReport,
			boolean wasConnected, long endedAt) {
	}

}
