package io.roster.testing;

import io.roster.discovery.InstanceData;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;

/**
 * Registers services for the application under test to call, such as stubs on local
 * ports. Inject this bean into a test that is annotated with {@link EmbeddedRoster}. The
 * application must use Roster's service discovery.
 */
public final class TestServices {

	private final Registrar registrar;

	private final StubsByService stubs;

	private final boolean replacesStubs;

	TestServices(Registrar registrar, StubsByService stubs, boolean replacesStubs) {
		this.registrar = registrar;
		this.stubs = stubs;
		this.replacesStubs = replacesStubs;
	}

	/**
	 * Registers an instance at 127.0.0.1 with the given port, and blocks until the
	 * application under test has discovered it.
	 * <p>
	 * The instance replaces the instances of this service that finished tests have
	 * registered. A registration in a {@code @BeforeAll} method belongs to the test
	 * class. An instance that was registered on another thread than the test's, or during
	 * the start of the application, is never replaced. A replaced instance is out of
	 * service. It comes back before the next test once its successors are closed. With
	 * {@code roster.test.restore-stubs=false}, it is deregistered instead, and stays
	 * away. {@code roster.test.replace-stubs=false} turns the replacement off.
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
		this.stubs.add(registration, this.replacesStubs ? RunningTests.endOfCurrentTest() : null);
		return registration;
	}

}
