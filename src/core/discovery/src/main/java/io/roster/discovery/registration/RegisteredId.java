package io.roster.discovery.registration;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The id of a registered instance, and who wants to know. Written by the tasks of the
 * registrar, read on any thread.
 */
final class RegisteredId {

	private static final Logger log = LoggerFactory.getLogger(RegisteredId.class);

	private final CompletableFuture<String> firstId = new CompletableFuture<>();

	private final List<Consumer<Optional<String>>> listeners = new CopyOnWriteArrayList<>();

	private final String service;

	/** Told each time that a lost node stands again. */
	private final Runnable again;

	private volatile Optional<String> current = Optional.empty();

	RegisteredId(String service, Runnable again) {
		this.service = service;
		this.again = again;
	}

	CompletableFuture<String> firstId() {
		return this.firstId;
	}

	/** Whether the instance has been registered. To be asked before the end. */
	boolean wasRegistered() {
		return this.firstId.isDone();
	}

	Optional<String> current() {
		return this.current;
	}

	void stands(OwnNode node) {
		if (this.current.filter(node.id()::equals).isEmpty()) {
			log.info("registered {} as {}", this.service, node.path());
			if (wasRegistered()) {
				this.again.run();
			}
		}
		set(Optional.of(node.id()));
	}

	void gone() {
		set(Optional.empty());
	}

	private void set(Optional<String> id) {
		if (!id.equals(this.current)) {
			this.current = id;
			id.ifPresent(this.firstId::complete);
			this.listeners.forEach((listener) -> tell(listener, id));
		}
	}

	void add(Consumer<Optional<String>> listener) {
		this.listeners.add(listener);
		tell(listener, this.current);
	}

	void remove(Consumer<Optional<String>> listener) {
		this.listeners.remove(listener);
	}

	private static void tell(Consumer<Optional<String>> listener, Optional<String> id) {
		try {
			listener.accept(id);
		}
		catch (RuntimeException ex) {
			log.error("a listener failed on the id {}", id, ex);
		}
	}

}
