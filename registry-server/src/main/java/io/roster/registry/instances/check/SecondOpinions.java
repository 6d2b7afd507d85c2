package io.roster.registry.instances.check;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.roster.registry.instances.check.CheckReport.Opinion;
import io.roster.registry.instances.check.ChecksView.UnreachableInstances;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

/**
 * Collects the questions and opinions of this replica's checks, and publishes them as a
 * {@link CheckReport}. {@link CheckRole} has the rules of the exchange. Confined to the
 * thread of the executor.
 */
@Slf4j
@RequiredArgsConstructor
final class SecondOpinions {

	/**
	 * Keeps the znode below 500 KB, at 16 bytes for a key. The newest questions are
	 * published, because the oldest are those of instances that died long ago.
	 */
	private static final int MAX_KEYS = 10_000;

	private final CheckingReplicas replicas;

	private final Supplier<String> replicaName;

	private final Executor executor;

	private final Set<String> questions = new LinkedHashSet<>();

	private final Map<String, Opinion> opinions = new HashMap<>();

	private final Map<String, CheckedInstance> unreachable = new HashMap<>();

	private boolean publicationScheduled;

	private boolean warned;

	void ask(String key) {
		publishIf(this.questions.add(key));
	}

	void give(String key, Opinion opinion) {
		if (this.opinions.size() < MAX_KEYS || this.opinions.containsKey(key)) {
			publishIf(this.opinions.put(key, opinion) != opinion);
		}
	}

	/**
	 * Returns the opinion of this replica.
	 */
	Opinion opinionOn(String key) {
		return this.opinions.getOrDefault(key, Opinion.NONE);
	}

	void markUnreachable(String key, CheckedInstance instance) {
		publishIf(this.unreachable.put(key, instance) == null);
	}

	void unmarkUnreachable(String key) {
		publishIf(this.unreachable.remove(key) != null);
	}

	/**
	 * Removes all that this replica has published about a check.
	 */
	void withdraw(String key) {
		publishIf(this.questions.remove(key));
		publishIf(this.opinions.remove(key) != null);
		unmarkUnreachable(key);
	}

	/**
	 * Returns the keys of the checks that a change of another replica's report may
	 * affect.
	 */
	Set<String> openKeys() {
		Set<String> keys = new HashSet<>(this.questions);
		keys.addAll(this.opinions.keySet());
		this.replicas.states().forEach((state) -> keys.addAll(state.checks().questions()));
		return keys;
	}

	private void publishIf(boolean changed) {
		if (changed && !this.publicationScheduled) {
			this.publicationScheduled = true;
			this.executor.execute(this::publish);
		}
	}

	private void publish() {
		this.publicationScheduled = false;
		int omitted = Math.max(0, this.questions.size() - MAX_KEYS);
		Set<String> newest = this.questions.stream().skip(omitted).collect(Collectors.toSet());
		UnreachableInstances summary = summarizeUnreachable();
		this.replicas.report(new CheckReport(newest, keysWith(Opinion.ANSWERING), keysWith(Opinion.LOST),
				keysWith(Opinion.SILENT), summary));
		logChange(summary);
	}

	private Set<String> keysWith(Opinion opinion) {
		return this.opinions.keySet().stream().filter((key) -> opinionOn(key) == opinion).collect(Collectors.toSet());
	}

	private @Nullable UnreachableInstances summarizeUnreachable() {
		if (this.unreachable.isEmpty()) {
			return null;
		}
		long count = this.unreachable.values().stream().map(CheckedInstance::registrationId).distinct().count();
		String example = Collections.min(this.unreachable.values().stream().map(CheckedInstance::address).toList());
		return new UnreachableInstances(this.replicaName.get(), (int) count, example);
	}

	private void logChange(@Nullable UnreachableInstances summary) {
		if (summary != null && !this.warned) {
			log.warn("This replica cannot reach instances that another replica reaches, such as {}. "
					+ "The other replica checks them. Check the network of this machine", summary.example());
		}
		else if (summary == null && this.warned) {
			log.info("No other replica reaches an instance that this replica cannot reach");
		}
		this.warned = summary != null;
	}

	/**
	 * The instance that a check calls.
	 *
	 * @param registrationId the id of the registration
	 * @param address the host and the port of the call
	 */
	record CheckedInstance(String registrationId, String address) {

	}

}
