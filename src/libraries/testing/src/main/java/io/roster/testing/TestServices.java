package io.roster.testing;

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

	TestServices(Registrar registrar, Directory directory) {
		this.registrar = registrar;
		this.directory = directory;
	}

	/**
	 * Registers an instance at 127.0.0.1 with the given port, and blocks until the
	 * application under test has discovered it.
	 * @param service the name of the service
	 * @param port the port on which the instance listens
	 * @return the registration, which can be closed to deregister the instance. The
	 * instance is also deregistered when the application context closes
	 * @throws java.util.concurrent.CompletionException if the registration takes longer
	 * than 10 s, or if the application does not discover the instance within a further 10
	 * s
	 */
	public Registration register(String service, int port) {
		Registration registration = this.registrar.register(service, InstanceData.at("127.0.0.1", port));
		String id = registration.registered().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
		CompletableFuture<Void> found = new CompletableFuture<>();
		try (Subscription unused = this.directory.subscribe(service, (event) -> {
			if (isDiscovered(service, id)) {
				found.complete(null);
			}
		})) {
			found.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
		}
		return registration;
	}

	private boolean isDiscovered(String service, String instanceId) {
		return this.directory.instances(service).instances().stream().map(Instance::id).anyMatch(instanceId::equals);
	}

}
