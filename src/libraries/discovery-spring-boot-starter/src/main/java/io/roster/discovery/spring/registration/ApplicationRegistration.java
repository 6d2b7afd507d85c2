package io.roster.discovery.spring.registration;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.registration.Registrar;
import io.roster.discovery.registration.Registration;
import io.roster.discovery.registration.RegistrationOptions;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.UriSpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.restart.PauseHandler;
import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/**
 * Registers this application: usually one instance. Spring Cloud adds an instance when
 * the web server listens. It is registered when the application is ready for the first
 * time. From then on, its status follows the readiness and the health of the application.
 * After a stop, only a new start registers it again.
 * <p>
 * In a hierarchy of application contexts, one context serves the application: the one
 * that starts the first server to register. Until then, it is the first context with
 * discovery. All other contexts change nothing.
 */
final class ApplicationRegistration implements RegisteredInstance, PauseHandler {

	private static final Logger logger = LoggerFactory.getLogger(ApplicationRegistration.class);

	/** RFC 1123, section 2.1: what the host of a URI may be. */
	private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?");

	private static final String REASON_KEY = InstanceData.STATUS_KEY + "_reason";

	private final Registrar registrar;

	private final OwnInstanceData ownData;

	private final InstanceAddress address;

	private final @Nullable String lane;

	/** By the id that Spring Cloud gave them. */
	private final Map<String, AddedInstance> instances = new LinkedHashMap<>();

	/** The first one with discovery. Its child contexts close before it. */
	private final ConfigurableApplicationContext firstContext;

	private ConfigurableApplicationContext servingContext;

	private boolean hasServer;

	/** Of the web server in the serving context. */
	private @Nullable Integer localPort;

	private boolean ready;

	private boolean refusing;

	private boolean paused;

	private @Nullable String ill;

	private boolean healthKnown = true;

	private boolean stopped;

	ApplicationRegistration(ConfigurableApplicationContext firstContext, Registrar registrar, OwnInstanceData ownData,
			InstanceAddress address, @Nullable String lane) {
		this.address = address;
		this.lane = lane;
		this.firstContext = firstContext;
		this.servingContext = firstContext;
		this.registrar = registrar;
		this.ownData = ownData;
	}

	/**
	 * Adds an instance, or replaces the description of one.
	 * @throws IllegalArgumentException if the name or the data is not valid
	 */
	synchronized void put(ServiceInstance<ZookeeperInstance> instance) {
		AddedInstance added = this.instances.getOrDefault(instance.getId(),
				new AddedInstance(instance, this.localPort));
		this.registrar.requireValid(Lanes.registeredName(instance.getName(), this.lane),
				this.ownData.of(instance, added.localPort, this.localPort), options(instance));
		if (this.instances.put(instance.getId(), added) == null && !HOST_NAME.matcher(instance.getName()).matches()) {
			logger.warn(
					"spring.application.name={} is no host name: clients that call http://{} fail with an invalid "
							+ "host. Name the application {}",
					instance.getName(), instance.getName(), instance.getName().replaceAll("[^A-Za-z0-9.]+", "-"));
		}
		added.instance = instance;
		this.address.follow(instance.getAddress(), this::reconcileAll);
		reconcile(added);
	}

	synchronized void remove(ServiceInstance<ZookeeperInstance> instance) {
		AddedInstance added = this.instances.remove(instance.getId());
		if (added != null && added.registration != null) {
			added.registration.close();
		}
	}

	@Override
	public synchronized Optional<String> id() {
		return registrations().flatMap((registration) -> registration.registeredAs().stream()).findFirst();
	}

	/**
	 * A server has started. The first one counts, until its context closes. If the
	 * application was registered at a port before a web server listened there, this web
	 * server is the first one.
	 * @param port the port of a web server of Spring Boot, {@code null} for any other
	 */
	synchronized void serverStarted(ConfigurableApplicationContext context, @Nullable Integer port) {
		if (context != this.servingContext) {
			if (hasServer() && (this.localPort != null || !isRegisteredAt(port))) {
				return;
			}
			this.servingContext = context;
			this.ready = false;
		}
		this.hasServer = true;
		this.localPort = port;
	}

	synchronized void grpcServerStarted(int port) {
		this.ownData.grpcServerStarted(port);
		reconcileAll();
	}

	private boolean isRegisteredAt(@Nullable Integer port) {
		return port != null && this.instances.values()
			.stream()
			.map((added) -> added.instance)
			.anyMatch((each) -> port.equals(each.getPort()) || port.equals(each.getSslPort()));
	}

	synchronized boolean hasServer() {
		return this.hasServer && this.servingContext.isActive();
	}

	synchronized boolean isServedBy(Object context) {
		return context == this.servingContext;
	}

	/**
	 * Whether the application must deregister because a context stops. If the application
	 * has deregistered already, it need not.
	 * <p>
	 * When {@link #firstContext} closes, its child contexts close too, also the one that
	 * serves the application. So the first context deregisters it before that.
	 */
	synchronized boolean needsDeregistration(ApplicationContext stopping) {
		return !this.stopped && (isServedBy(stopping) || this.firstContext.isClosed());
	}

	/**
	 * Deregisters all instances. Does not block.
	 * @return completes when the ensemble has confirmed that the instances are gone, with
	 * whether there were any; exceptionally when it does not answer
	 */
	synchronized CompletableFuture<Boolean> deregisterAll() {
		this.stopped = true;
		List<CompletableFuture<Void>> gone = registrations().map(Registration::deregister).toList();
		this.instances.values().forEach((added) -> added.registration = null);
		return CompletableFuture.allOf(gone.toArray(CompletableFuture[]::new)).thenApply((done) -> !gone.isEmpty());
	}

	/** The application has started again. */
	synchronized void restarted() {
		if (this.stopped) {
			this.stopped = false;
			reconcileAll();
		}
	}

	private Stream<Registration> registrations() {
		return this.instances.values().stream().map((added) -> added.registration).filter(Objects::nonNull);
	}

	@EventListener
	synchronized void readinessChanged(AvailabilityChangeEvent<ReadinessState> event) {
		boolean accepts = event.getState() == ReadinessState.ACCEPTING_TRAFFIC;
		if (!follows(event) || (!accepts && isClosing() && deregisters(event.getSource()))) {
			return;
		}
		this.refusing = !accepts;
		this.ready |= accepts;
		reconcileAll();
	}

	/**
	 * From {@code /actuator/pause} on, the application is out of service, whatever its
	 * readiness and its health are. It stays registered, so an operator's status stays.
	 */
	@Override
	public synchronized void pause() {
		this.paused = true;
		reconcileAll();
	}

	@Override
	public synchronized void resume() {
		this.paused = false;
		reconcileAll();
	}

	/** Events of child contexts come here too. */
	boolean follows(AvailabilityChangeEvent<ReadinessState> event) {
		return !(event.getSource() instanceof ApplicationContext) || isServedBy(event.getSource());
	}

	/**
	 * Whether this thread closes a context. Spring Boot's web contexts publish
	 * REFUSING_TRAFFIC as the first step of a close, while they are still active. To
	 * write that status would delay the deregistration, which follows at once. Only the
	 * call stack tells this event from one that the application publishes.
	 */
	private static boolean isClosing() {
		return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
			.walk((frames) -> frames.anyMatch((frame) -> frame.getMethodName().equals("doClose")
					&& ApplicationContext.class.isAssignableFrom(frame.getDeclaringClass())));
	}

	/** A child context without auto-configuration has no such bean. */
	private static boolean deregisters(Object source) {
		return source instanceof ApplicationContext context
				&& context.getBeanNamesForType(GracefulDeregistration.class, false, false).length > 0;
	}

	/**
	 * From now on, nothing is registered before the health is known. If a server runs
	 * already, it is a child context that asks, and its health does not count.
	 */
	synchronized void requireHealth() {
		if (!hasServer()) {
			this.healthKnown = false;
		}
	}

	/**
	 * The health has been checked.
	 * @param illness what is wrong, {@code null} for nothing
	 */
	synchronized void healthChanged(@Nullable String illness) {
		boolean news = !this.healthKnown || (this.ill == null) != (illness == null);
		this.ill = illness;
		this.healthKnown = true;
		if (news) {
			reconcileAll();
		}
	}

	/** Also runs when the metadata or the address may have changed. */
	@EventListener(EnvironmentChangeEvent.class)
	synchronized void reconcileAll() {
		this.instances.values().forEach(this::reconcile);
	}

	private void reconcile(AddedInstance added) {
		if (!this.ready || !this.healthKnown || this.stopped) {
			return;
		}
		InstanceData own = this.ownData.of(added.instance, added.localPort, this.localPort);
		InstanceData data = own.withAddress(this.address.now(added.instance.getAddress()));
		String reason = reasonForOutOfService();
		InstanceData effective = (reason != null && data.status() == InstanceStatus.UP) ? outOfService(data, reason)
				: data;
		if (added.registration == null) {
			added.registration = this.registrar.register(Lanes.registeredName(added.instance.getName(), this.lane),
					effective, options(added.instance));
		}
		else if (!effective.equals(added.registration.data())) {
			// written again and again by the registrar until it stands
			CompletableFuture<Void> unused = added.registration.update((before) -> effective);
		}
	}

	private @Nullable String reasonForOutOfService() {
		if (this.paused) {
			return "the application is paused";
		}
		return this.refusing ? "the application refuses traffic" : this.ill;
	}

	/** The reason is for an operator who wonders why the instance is not UP. */
	private static InstanceData outOfService(InstanceData data, String reason) {
		Map<String, String> metadata = new LinkedHashMap<>(data.metadata());
		metadata.put(REASON_KEY, reason);
		return data.withStatus(InstanceStatus.OUT_OF_SERVICE).withMetadata(metadata);
	}

	private static RegistrationOptions options(ServiceInstance<ZookeeperInstance> instance) {
		RegistrationOptions options = RegistrationOptions.defaults().withInstanceId(instance.getId());
		UriSpec uriSpec = instance.getUriSpec();
		return (uriSpec != null) ? options.withUriSpec(text(uriSpec)) : options;
	}

	private static String text(UriSpec uriSpec) {
		return uriSpec.getParts()
			.stream()
			.map((part) -> part.isVariable() ? "{" + part.getValue() + "}" : part.getValue())
			.collect(Collectors.joining());
	}

	/** An instance that Spring Cloud has added. */
	private static final class AddedInstance {

		/** Of the web server when the instance was added. */
		private final @Nullable Integer localPort;

		private ServiceInstance<ZookeeperInstance> instance;

		private @Nullable Registration registration;

		AddedInstance(ServiceInstance<ZookeeperInstance> instance, @Nullable Integer localPort) {
			this.instance = instance;
			this.localPort = localPort;
		}

	}

}
