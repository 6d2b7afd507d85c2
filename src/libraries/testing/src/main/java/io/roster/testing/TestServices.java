package io.roster.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Subscription;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;

/**
 * Registers services for the application under test to call, such as stubs on local
 * ports. Inject this bean into a test that is annotated with {@link EmbeddedRoster}. The
 * application must use Roster's service discovery.
 */
public final class TestServices {

	private static final int TIMEOUT_SECONDS = 10;

	private final Registrar registrar;

	private final Directory directory;

	private final List<Stub> stubs = new ArrayList<>();

	TestServices(Registrar registrar, Directory directory) {
		this.registrar = registrar;
		this.directory = directory;
	}

	/**
	 * Registers an instance at 127.0.0.1 with the given port, and blocks until the
	 * application under test has discovered it.
	 * <p>
	 * The instance replaces the instances of this service that finished tests have
	 * registered. A registration in a {@code @BeforeAll} method belongs to the test
	 * class. An instance that was registered on another thread than the test's, or during
	 * the start of the application, is never replaced.
	 * @param service the name of the service
	 * @param port the port on which the instance listens
	 * @return the registration, which can be closed to deregister the instance. The
	 * instance is also deregistered when the application context closes
	 * @throws java.util.concurrent.CompletionException if the registration takes longer
	 * than 10 s, or if the application does not discover the instance within a further 10
	 * s
	 */
	public Registration register(String service, int port) {
		return register(service, port, RunningTests.endOfCurrentTest());
	}

	private synchronized Registration register(String service, int port, CompletableFuture<Void> endOfTest) {
		Registration registration = this.registrar.register(service, InstanceData.at("127.0.0.1", port));
		String id = registration.registered().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
		List<String> replaced = deregisterFinishedStubs(registration.service());
		this.stubs.add(new Stub(registration, endOfTest));
		CompletableFuture<Void> found = new CompletableFuture<>();
		try (Subscription unused = this.directory.subscribe(service, (event) -> {
			if (isDiscovered(service, id) && replaced.stream().noneMatch((old) -> isDiscovered(service, old))) {
				found.complete(null);
			}
		})) {
			found.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
		}
		return registration;
	}

	private List<String> deregisterFinishedStubs(String service) {
		List<String> ids = new ArrayList<>();
		for (Stub stub : List.copyOf(this.stubs)) {
			if (stub.endOfTest().isDone() && stub.registration().service().equals(service)) {
				stub.registration().registeredAs().ifPresent(ids::add);
				stub.registration().close();
				this.stubs.remove(stub);
			}
		}
		return ids;
	}

	private boolean isDiscovered(String service, String instanceId) {
		return this.directory.instances(service).instances().stream().map(Instance::id).anyMatch(instanceId::equals);
	}

	private record Stub(Registration registration, CompletableFuture<Void> endOfTest) {
	}

}
