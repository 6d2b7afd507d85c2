package io.roster.registry.compat.consul;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.http.problem.InvalidRequestException;
import io.roster.registry.compat.consul.ConsulRegistration.Field;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.registration.ClientStates.ClientState;
import io.roster.registry.instances.registration.HealthCheck;
import io.roster.registry.instances.registration.RegistrationKey;
import io.roster.registry.shared.SetMap;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * What Consul's clients have registered, as far as this replica knows. Thread-safe.
 */
@Component
class ConsulClients implements ClientStates.Listener {

	/** In the place of an agent: any agent, for a check. */
	private static final String ANYWHERE = "*";

	/** In the place of an agent: what a Consul agent has told. It has no clients here. */
	private static final String PEER = "peer";

	/** The instances of lost registrations may be shown for a while. */
	private static final int MOST_DEPARTED = 10_000;

	private final Map<String, ClientState> states = new ConcurrentHashMap<>();

	/** The ids of the registrations, by their {@link #keys}. */
	private final SetMap<List<String>, String> ids = new SetMap<>();

	/** The oldest comes first. Guarded by itself. */
	private final Map<String, ClientState> departed = new LinkedHashMap<>();

	private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

	private volatile boolean loaded;

	ConsulClients(ClientStates states) {
		states.subscribe(this);
	}

	@Override
	public void loaded() {
		this.loaded = true;
	}

	/** Whether this replica has read all registrations once. */
	boolean isLoaded() {
		return this.loaded;
	}

	@Override
	public void changed(String registrationId, Supplier<@Nullable ClientState> state) {
		if (!RegistrationKey.clientOf(registrationId).equals(ConsulRegistration.CLIENT)) {
			return;
		}
		ClientState now = state.get();
		ClientState before = replace(registrationId, now);
		List<List<String>> keys = keys(now);
		keys.forEach((key) -> this.ids.add(key, registrationId));
		keys(before).stream()
			.filter((key) -> !keys.contains(key))
			.forEach((key) -> this.ids.remove(key, registrationId));
		if (now != null && (before == null || !says(now).equals(says(before)))) {
			this.listeners.forEach((listener) -> listener.accept(Field.SERVICE.of(now)));
		}
	}

	/**
	 * Stores a state, and returns the previous one. A reader always finds one of them.
	 */
	private @Nullable ClientState replace(String registrationId, @Nullable ClientState now) {
		synchronized (this.departed) {
			ClientState before = (now != null) ? this.states.put(registrationId, now)
					: this.states.remove(registrationId);
			this.departed.compute(registrationId, (id, old) -> (now == null) ? before : null);
			if (this.departed.size() > MOST_DEPARTED) {
				this.departed.remove(this.departed.keySet().iterator().next());
			}
			return before;
		}
	}

	/** A registration is found by its agent, and by an agent with the id of a check. */
	private static List<List<String>> keys(@Nullable ClientState state) {
		if (state == null) {
			return List.of();
		}
		if (ConsulRegistration.isReplicated(state)) {
			return List.of(List.of(PEER));
		}
		String agent = Field.AGENT.of(state);
		List<List<String>> keys = new ArrayList<>(List.of(List.of(agent)));
		for (HealthCheck check : state.checks()) {
			keys.addAll(List.of(List.of(agent, check.id()), List.of(ANYWHERE, check.id())));
		}
		return keys;
	}

	/** A heartbeat says nothing new. */
	private static Object says(ClientState state) {
		return List.of(state.fields(), state.checks().stream().map((check) -> check.id() + check.state()).toList(),
				Optional.ofNullable(state.override()));
	}

	/**
	 * Tells which service looks different to Consul's clients, on ZooKeeper's event
	 * thread.
	 */
	void subscribe(Consumer<String> listener) {
		this.listeners.add(listener);
	}

	/** What the client of an instance has said; {@code null} if that is not known. */
	@Nullable ClientState state(Instance instance) {
		String id = String.valueOf(instance.registrationId());
		ClientState state = this.states.get(id);
		synchronized (this.departed) {
			return (state != null) ? state : this.departed.get(id);
		}
	}

	/** The registrations from one address. */
	Stream<ClientState> of(String agent) {
		return this.ids.get(List.of(agent)).map(this.states::get).filter(Objects::nonNull);
	}

	/** What was registered for a Consul agent. */
	Set<RegistrationKey> replicated() {
		return of(PEER).map((state) -> ConsulRegistration.replicatedKey(Field.AGENT.of(state), Field.ID.of(state)))
			.collect(Collectors.toSet());
	}

	/** What a client has said; {@code null} if that is not known. */
	@Nullable ClientState state(String registrationId) {
		return this.states.get(registrationId);
	}

	/**
	 * Finds the registration of a check whose id its client has chosen.
	 * @param scope where the id is unique, empty for everywhere
	 * @param check the id
	 * @param caller the address of the client that asks. Of several services with such a
	 * check, the one from this address counts
	 * @throws InvalidRequestException if it may be the check of several services
	 */
	Optional<String> withCheck(String scope, String check, String caller) {
		List<String> found = this.ids.get(List.of(caller, check)).limit(2).toList();
		if (found.isEmpty() && scope.isEmpty()) {
			found = this.ids.get(List.of(ANYWHERE, check)).limit(2).toList();
		}
		if (found.size() > 1) {
			throw new InvalidRequestException("CheckID", "Several services have a check '" + check
					+ "', and it is not clear which one is meant: give each check an id of its own.");
		}
		return found.stream().findFirst();
	}

	static boolean hasCheck(@Nullable ClientState state, String check) {
		return state != null && state.checks().stream().map(HealthCheck::id).anyMatch(check::equals);
	}

}
