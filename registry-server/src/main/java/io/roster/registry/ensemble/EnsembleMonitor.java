package io.roster.registry.ensemble;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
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

import io.roster.coordination.ClientTls;
import io.roster.coordination.Coordination;
import io.roster.coordination.Subscription;
import io.roster.coordination.znode.TaskThread;
import io.roster.ensemble.ElectionWatch;
import io.roster.ensemble.status.EnsembleStatus;
import io.roster.ensemble.status.MemberAddress;
import io.roster.ensemble.status.MemberStatus;
import jakarta.annotation.PreDestroy;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.stereotype.Component;

/**
 * What happens to the ensemble, for those in this process who pass it on: looks at all
 * members again and again, tells when something about them has changed, and tells of
 * elections. Listeners are called one at a time and must not block.
 */
@Slf4j
@Component
public class EnsembleMonitor {

	/** For the members to answer. */
	static final Duration BOUND = Duration.ofSeconds(2);

	/** The members are asked at most so often, however many ask for the answer. */
	private static final Duration FRESH = Duration.ofMillis(500);

	private final Coordination coordination;

	private final EnsembleProperties properties;

	private final ElectionRecords records;

	private final MemberChanges memberChanges;

	private final ElectionWatch elections = new ElectionWatch();

	private final List<Consumer<EnsembleView>> viewListeners = new CopyOnWriteArrayList<>();

	private final List<Consumer<ElectionView>> electionListeners = new CopyOnWriteArrayList<>();

	/** Asking members that do not answer takes seconds. */
	private final TaskThread thread = new TaskThread("ensemble-survey");

	private final Lock lock = new ReentrantLock();

	/** Of all members that were asked. One that has stopped does not tell its own. */
	private final Map<MemberAddress, Integer> ids = new HashMap<>();

	/** As of the last quorum, by their ids. A member without a leader names no others. */
	private List<MemberAddress> voters = List.of();

	private volatile @Nullable EnsembleStatus status;

	private long askedAt;

	private @Nullable List<Object> told;

	EnsembleMonitor(Coordination coordination, JsonMapper json, EnsembleProperties properties) {
		this.coordination = coordination;
		this.properties = properties;
		this.records = new ElectionRecords(coordination, json, properties.elections(),
				(election) -> tell(this.electionListeners, election));
		this.memberChanges = new MemberChanges(coordination, json);
		this.thread.repeat(this::survey, properties.surveyInterval());
	}

	/**
	 * The ensemble as it was at the last survey. Asks nobody.
	 * @return its view, empty before the first survey
	 */
	public Optional<EnsembleView> ensemble() {
		return Optional.ofNullable(this.status).map(EnsembleView::of);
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
	 * Follows the ensemble: the quorum, and each member's role, epoch, address and
	 * version. Its zxid, connections and latency change all the time; they are as new as
	 * the last survey, and alone are no reason to tell.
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

	/**
	 * Asks, unless somebody has just asked. Blocks for some seconds at most.
	 * @return the status of the ensemble that this process is connected to
	 */
	EnsembleStatus status() {
		this.lock.lock();
		try {
			EnsembleStatus known = this.status;
			if (known == null || System.nanoTime() - this.askedAt > FRESH.toNanos()) {
				known = ask();
				this.askedAt = System.nanoTime();
				this.status = known;
				compare(known);
			}
			return known;
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Members that accept TLS are asked by TLS. */
	@Nullable Supplier<SSLContext> tls() {
		ClientTls tls = this.coordination.tls();
		return (tls != null) ? tls.contexts() : null;
	}

	private EnsembleStatus ask() {
		List<MemberAddress> members = MemberAddress
			.parseAll(this.coordination.client().getZookeeperClient().getCurrentConnectionString());
		EnsembleStatus asked = ask(members);
		if (asked.quorum()) {
			this.voters = asked.members()
				.stream()
				.filter(MemberStatus::voter)
				.sorted(Comparator.comparingInt((member) -> Objects.requireNonNullElse(member.id(), 0)))
				.map(MemberStatus::address)
				.toList();
		}
		boolean isIncomplete = asked.members().stream().filter(MemberStatus::voter).count() < this.voters.size();
		return isIncomplete ? ask(this.voters) : asked;
	}

	private EnsembleStatus ask(List<MemberAddress> members) {
		EnsembleStatus asked = EnsembleStatus.of(members, this.properties.observerAddresses(), BOUND, tls())
			.withIds(this.ids);
		asked.members().forEach((member) -> {
			if (member.id() != null) {
				this.ids.put(member.address(), member.id());
			}
		});
		return asked;
	}

	private void compare(EnsembleStatus status) {
		this.elections.observe(status, Instant.now()).map(ElectionView::of).ifPresent(this.records::add);
		// At maxClientCnxns, members refuse the survey and still serve the session.
		if (status.quorum() || this.coordination.sessionId().isEmpty()) {
			this.memberChanges.note(status);
		}
		List<Object> essence = List.of(status.quorum(),
				status.members()
					.stream()
					.map((member) -> Objects.hash(member.id(), member.address(), member.role(), member.epoch(),
							member.version(), member.answers()))
					.toList());
		if (!essence.equals(this.told)) {
			this.told = essence;
			tell(this.viewListeners, EnsembleView.of(status));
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
		EnsembleStatus unused = status();
		this.records.write();
		this.memberChanges.write();
	}

	@PreDestroy
	void close() {
		this.thread.close();
		this.records.close();
		this.memberChanges.close();
	}

}
