package io.roster.testing;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registration;
import org.jspecify.annotations.Nullable;

/**
 * The stubs of one application context. Thread-safe.
 */
final class StubsByService {

	static final String BEAN_NAME = "rosterTestStubs";

	private final Directory directory;

	private final boolean restoresStubs;

	private final Map<String, Stubs> stubs = new HashMap<>();

	StubsByService(Directory directory, boolean restoresStubs) {
		this.directory = directory;
		this.restoresStubs = restoresStubs;
	}

	synchronized void add(Registration registration, @Nullable CompletableFuture<Void> endOfTest) {
		this.stubs
			.computeIfAbsent(registration.service(),
					(service) -> new Stubs(service, this.directory, this.restoresStubs))
			.add(registration, endOfTest);
	}

	synchronized void restore() {
		this.stubs.values().forEach(Stubs::restore);
	}

}
