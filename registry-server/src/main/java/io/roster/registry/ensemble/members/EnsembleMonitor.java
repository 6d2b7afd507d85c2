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
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberStatus;
import jakarta.annotation.PreDestroy;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * What happens to the ensemble, for those in this process who pass it on: looks at all
 * members again and again, tells when something about them has changed, and tells of
 * elections. Listeners are called one at a time and must not block.
 */
@Slf4j
@Component
public class EnsembleMonitor {

	/** The members are asked at most so often, however many ask for the answer. */
	private static final Duration FRESH = Duration.ofMillis(500);

	private final Coordination coordination;

	private final @Nullable EmbeddedMember embedded;

	private final MemberSurvey members;

	/** The znodes of the reports, and of the changes of members. */
	private final Mirror mirror;

	private final MemberReports reports;

	private final ElectionRecords records;

	private final MemberChanges memberChanges;

	private final ElectionWatch elections = new ElectionWatch();

	private final List<Consumer<EnsembleView>> viewListeners = new CopyOnWriteArrayList<>();

	private final List<Consumer<ElectionView>> electionListeners = new CopyOnWriteArrayList<>();

	/** Asking members that do not answer takes seconds. */
	private final TaskThread thread = new TaskThread("ensemble-survey");

	private final Lock lock = new ReentrantLock();

	private volatile @Nullable Survey last;

	private @Nullable List<Object> told;

	EnsembleMonitor(Coordination coordination, JsonMapper json, EnsembleProperties properties,
			ObjectProvider<EmbeddedMember> embedded) {
		this.coordination = coordination;
		this.embedded = embedded.getIfAvailable();
		this.members = new MemberSurvey(coordination, properties.observerAddresses(), this.embedded);
		this.records = new ElectionRecords(coordination, json, properties.elections(),
				(election) -> tell(this.electionListeners, election));
		this.mirror = coordination.mirror(MemberChanges.ROOT, MirrorOptions.withData());
		this.memberChanges = new MemberChanges(this.mirror, json);
		this.reports = new MemberReports(this.mirror, json);
		this.thread.repeat(this::survey, properties.surveyInterval());
	}

	/**
	 * The ensemble as it was at the last survey. Asks nobody.
	 * @return its view, empty before the first survey
	 */
	public Optional<EnsembleView> ensemble() {
		return Optional.ofNullable(this.last).map(Survey::view);
	}

	/**
	 * The elections that are known, all replicas' alike. Asks nobody.
	 * @return the latest first, a bounded number
	 */
	public List<ElectionView> recentElections() {
		return this.records.all();
	}

	/**
	 * When members stopped answering and answered again, all replicas' alike. Asks
	 * nobody.
	 * @return the oldest first, a bounded number
	 */
	public List<MemberChange> memberChanges() {
		return this.memberChanges.all();
	}

	/**
	 * Follows the ensemble: the quorum, the findings, and each member's role, epoch,
	 * address and version. Its zxid, connections and latency change all the time; they
	 * are as new as the last survey, and alone are no reason to tell.
	 * @param listener told after a change, on a thread that it must not block
	 * @return ends it
	 */
	public Subscription onChange(Consumer<EnsembleView> listener) {
		this.viewListeners.add(listener);
		return () -> this.viewListeners.remove(listener);
	}

	/**
	 * Follows elections, whichever replica has noticed them.
	 * @param listener told of elections from now on, and of the latest one when the
	 * earlier ones have been read, on a thread that it must not block
	 * @return ends it
	 */
	public Subscription onElection(Consumer<ElectionView> listener) {
		this.electionListeners.add(listener);
		return () -> this.electionListeners.remove(listener);
	}

	/** Returns the members' current answers. Blocks for some seconds at most. */
	EnsembleStatus status() {
		return current().status();
	}

	/** Returns the current diagnosis. Blocks for some seconds at most. */
	EnsembleView view() {
		return current().view();
	}

	/** Members that accept TLS are asked by TLS. */
	@Nullable Supplier<SSLContext> tls() {
		return this.members.tls();
	}

	/** Asks the members, unless somebody has just asked them. */
	private Survey current() {
		this.lock.lock();
		try {
			Survey survey = this.last;
			if (survey == null || !isFresh(survey)) {
				EnsembleStatus status = this.members.ask();
				Diagnosis.Server server = server();
				survey = new Survey(status, diagnose(status, server), server.isConnected(), System.nanoTime());
				this.last = survey;
				compare(status, survey.view());
			}
			return survey;
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean isFresh(Survey survey) {
		return System.nanoTime() - survey.endedAt() <= FRESH.toNanos()
				&& survey.wasConnected() == this.coordination.sessionId().isPresent();
	}

	private EnsembleView diagnose(EnsembleStatus status, Diagnosis.Server server) {
		Map<Integer, MemberReport> known = new HashMap<>();
		for (MemberStatus member : status.members()) {
			Integer id = member.id();
			if (id != null) {
				this.reports.read(id).ifPresent((report) -> known.put(id, report));
			}
		}
		if (this.embedded != null) {
			known.put(this.embedded.config().id(), ownReport(this.embedded.config(), status));
		}
		return new Diagnosis(status, this.members.listsAllVoters(status), known, server, this.members::name).view();
	}

	private Diagnosis.Server server() {
		boolean isConnected = this.coordination.sessionId().isPresent();
		// An embedded member gives its own reason for refusing connections.
		String refusal = (isConnected || this.embedded == null) ? this.mirror.refusal() : null;
		boolean membersLogIn = this.embedded != null
				&& this.coordination.access().own().stream().noneMatch(DigestCredentials::isCertificate);
		return new Diagnosis.Server(isConnected, !this.mirror.stale(), refusal, membersLogIn);
	}

	private static MemberReport ownReport(MemberConfig config, EnsembleStatus status) {
		Optional<MemberStatus> member = status.member(config.id());
		return new MemberReport(member.map(MemberStatus::role).orElse(null),
				member.map(MemberStatus::epoch).orElse(null), LowDisk.of(config.storage().dataLogDir()));
	}

	private void compare(EnsembleStatus status, EnsembleView view) {
		this.elections.observe(status, Instant.now()).map(ElectionView::of).ifPresent(this.records::add);
		// At maxClientCnxns, members refuse the survey and still serve the session.
		if (status.quorum() || this.coordination.sessionId().isEmpty()) {
			this.memberChanges.note(status);
		}
		List<Object> essence = Arrays.asList(view.quorum(), view.findings(),
				view.members()
					.stream()
					.map((member) -> Objects.hash(member.id(), member.address(), member.role(), member.epoch(),
							member.version(), member.answers(), member.state()))
					.toList());
		if (!essence.equals(this.told)) {
			this.told = essence;
			tell(this.viewListeners, view);
		}
	}

	private static <T> void tell(List<Consumer<T>> listeners, T event) {
		for (Consumer<T> listener : listeners) {
			try {
				listener.accept(event);
			}
			catch (RuntimeException | Error ex) {
				log.error("what happened to the ensemble could not be passed on", ex);
			}
		}
	}

	private void survey() {
		EnsembleStatus status = status();
		if (this.embedded != null && this.embedded.config().servers().size() > 1) {
			this.reports.write(this.embedded.config().id(), ownReport(this.embedded.config(), status));
		}
		this.records.write();
		this.memberChanges.write();
	}

	@PreDestroy
	void close() {
		this.thread.close();
		this.records.close();
		this.mirror.close();
	}

	/** The result of asking the members once. The time is {@link System#nanoTime()}. */
	private record Survey(EnsembleStatus status, EnsembleView view, boolean wasConnected, long endedAt) {
	}

}
