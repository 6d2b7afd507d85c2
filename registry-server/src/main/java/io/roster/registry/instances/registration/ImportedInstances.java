package io.roster.registry.instances.registration;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceTooLargeException;
import io.roster.http.problem.ProblemException;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the instances of another registry registered here. All methods block. For one
 * thread.
 */
@Slf4j
@RequiredArgsConstructor
public final class ImportedInstances {

	/** The heartbeats of the instances at home wait behind so many writes at most. */
	private static final int WINDOW = 128;

	/** Registers the instances. */
	private final Registrations registrations;

	/** Ends an instance that the other registry no longer has. */
	private final Function<RegistrationKey, CompletableFuture<?>> removal;

	/** What this replica has registered. */
	private final Map<RegistrationKey, ClientRegistration> taken = new HashMap<>();

	/** What cannot be registered here, as far as this round has come. */
	private final Set<RegistrationKey> refusedNow = new HashSet<>();

	private volatile Set<RegistrationKey> refused = Set.of();

	/** Returns what the last round could not register. Thread-safe. */
	public Set<RegistrationKey> refused() {
		return this.refused;
	}

	/**
	 * Writes what differs, and ends a round. What fails is written by the next round.
	 * @param there what the other registry has
	 * @param here what is registered of it here, by any replica
	 */
	public void take(Map<RegistrationKey, ClientRegistration> there, Set<RegistrationKey> here) {
		takePart(there, here);
		this.refused = new HashSet<>(this.refusedNow);
		this.refusedNow.clear();
	}

	/**
	 * Writes what differs in some services. New instances come first, so that no service
	 * is empty in between.
	 * @param there what the other registry has of these services
	 * @param here what is registered of them here, by any replica
	 */
	public void takePart(Map<RegistrationKey, ClientRegistration> there, Set<RegistrationKey> here) {
		List<RegistrationKey> changed = there.keySet()
			.stream()
			.filter((key) -> !here.contains(key) || !Objects.equals(there.get(key), this.taken.get(key)))
			.toList();
		this.taken.putAll(there);
		writeAll(changed, (key) -> this.registrations.registerImported(key, Objects.requireNonNull(there.get(key))),
				this::failed);
		List<RegistrationKey> gone = here.stream().filter((key) -> !there.containsKey(key)).toList();
		forget(gone);
		writeAll(gone, this.removal, this::failed);
	}

	/** Whether this replica has registered an instance with this data. */
	public boolean has(RegistrationKey key, @Nullable InstanceData data) {
		ClientRegistration written = this.taken.get(key);
		return written != null && Objects.equals(written.data(), data);
	}

	/**
	 * Keeps many writes on their way, so that ZooKeeper stores them together.
	 * @param <T> what is written
	 * @param all the items
	 * @param write begins the write of one, which must end in a bounded time
	 * @param failed learns of a failure, on the calling thread
	 */
	public static <T> void writeAll(Collection<T> all, Function<T, CompletableFuture<?>> write,
			BiConsumer<T, Throwable> failed) {
		Queue<Runnable> waits = new ArrayDeque<>();
		for (T each : all) {
			CompletableFuture<?> sent = CompletableFuture.completedFuture(each)
				.thenCompose((item) -> write.apply(item).thenApply((done) -> item));
			waits.add(() -> {
				try {
					sent.join();
				}
				catch (CompletionException ex) {
					failed.accept(each, Objects.requireNonNullElse(ex.getCause(), ex));
				}
			});
			if (waits.size() == WINDOW) {
				waits.remove().run();
			}
		}
		waits.forEach(Runnable::run);
	}

	private void failed(RegistrationKey key, Throwable failure) {
		this.taken.remove(key);
		if (failure instanceof ProblemException problem) {
			warnOnce(key, problem.getBody().getDetail());
		}
		else if (failure instanceof InstanceTooLargeException large) {
			warnOnce(key, large.getMessage());
		}
		else {
			log.debug("The imported instance {} could not be changed", key, failure);
		}
	}

	/**
	 * Logs that an instance cannot be registered, unless the last round has logged it.
	 * @param key the instance
	 * @param reason why
	 */
	public void warnOnce(RegistrationKey key, @Nullable String reason) {
		if (this.refusedNow.add(key) && !this.refused.contains(key)) {
			log.warn("The instance {} cannot be registered here ({}): {}", key.id(), key.scope(), reason);
		}
	}

	/**
	 * Sends heartbeats. One fails if its instance has just left.
	 * @param keys the instances
	 */
	public void renew(Collection<RegistrationKey> keys) {
		writeAll(keys, (key) -> this.registrations.heartbeat(key, (fields) -> true, RegistrationOwner.SERVER),
				(key, failure) -> log.debug("The imported instance {} was not renewed", key, failure));
	}

	/**
	 * Forgets what this replica has written, because another one may change it now.
	 * @param keys the instances
	 */
	public void forget(Collection<RegistrationKey> keys) {
		keys.forEach(this.taken::remove);
	}

}
