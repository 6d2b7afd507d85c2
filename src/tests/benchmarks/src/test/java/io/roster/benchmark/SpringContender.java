package io.roster.benchmark;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.roster.ensemble.FreePorts;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.UriSpec;
import org.apache.curator.x.discovery.details.JsonInstanceSerializer;
import org.apache.zookeeper.CreateMode;

import org.springframework.cloud.zookeeper.discovery.ZookeeperInstance;

/**
 * Spring Cloud LoadBalancer, with Roster or without, in three applications: a caller with
 * the JDK's HTTP client, a caller with Apache HttpClient, and a gateway. The instances
 * are in the layout of Spring Cloud ZooKeeper, which all of them read by default.
 */
final class SpringContender implements Contender {

	private static final String RETRY = "spring-retry";

	private static final String APACHE = "httpclient5";

	/** The lists of Spring Cloud ZooKeeper would ignore weights and sticky sessions. */
	private static final String USUAL_LISTS = "spring.cloud.zookeeper.loadbalancer.enabled=false";

	private static final List<String> SERVLETS = List.of("tomcat-embed-core", "tomcat-embed-websocket",
			"spring-boot-tomcat", "spring-boot-servlet", "spring-webmvc", "spring-boot-webmvc");

	private static final List<String> GATEWAY = List.of("spring-cloud-gateway", "reactor-netty", "spring-boot-reactor",
			"spring-webflux", "spring-boot-webflux");

	/** The libraries that the part "call" adds to the class path. */
	private static final List<String> ONLY_FOR_CALL = List.of("spring-boot-actuator", "spring-boot-health",
			"spring-boot-micrometer", "micrometer-core", "micrometer-jakarta", "spring-boot-webclient",
			"spring-cloud-gateway-server-webmvc", "spring-cloud-openfeign", "feign-");

	private final String name;

	private final CuratorFramework client;

	private final List<String> without;

	private final List<String> settings;

	private final Map<Kind, CallerProcess> applications = new HashMap<>();

	private final int gatewayPort = FreePorts.next();

	private SpringContender(String name, CuratorFramework client, List<String> without, String... settings) {
		this.name = name;
		this.client = client;
		this.without = without;
		this.settings = List.of(settings);
	}

	static SpringContender roster(CuratorFramework client) {
		return new SpringContender("Roster", client, List.of(RETRY));
	}

	static SpringContender plain(CuratorFramework client) {
		return new SpringContender("Spring Cloud LoadBalancer", client, List.of(ChildProcess.ROSTER, RETRY),
				USUAL_LISTS);
	}

	/** Without a connect timeout, there would be no second attempt for minutes. */
	static SpringContender retrying(CuratorFramework client) {
		return new SpringContender("the same with retries, repeats 5xx", client, List.of(ChildProcess.ROSTER),
				USUAL_LISTS, "spring.cloud.loadbalancer.retry.retryable-status-codes=500,502,503,504",
				"spring.http.clients.connect-timeout=" + CONNECT_TIMEOUT,
				"spring.cloud.gateway.server.webflux.default-filters[0]=Retry=1");
	}

	/** A caller for proxies: its own load balancer has nothing to do. */
	static CallerProcess outsideCaller() throws Exception {
		return new CallerProcess(concat(Kind.JDK.without, List.of(ChildProcess.ROSTER, RETRY)),
				List.of("spring.cloud.zookeeper.enabled=false"));
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public boolean appliesTo(SickRow row) {
		return true;
	}

	@Override
	public void start(List<SickService> services) throws Exception {
		for (SickService service : services) {
			for (int i = 0; i < SickService.INSTANCES; i++) {
				if (!service.starts(i)) {
					register(service, i);
				}
			}
		}
		for (Kind kind : services.stream().map(Kind::of).distinct().sorted().toList()) {
			List<String> properties = new ArrayList<>(this.settings);
			properties.add("spring.cloud.zookeeper.connect-string="
					+ this.client.getZookeeperClient().getCurrentConnectionString());
			services.stream()
				.filter((service) -> Kind.of(service) == kind)
				.forEach((service) -> properties.addAll(properties(service)));
			this.applications.put(kind, new CallerProcess(concat(kind.without, this.without), properties));
		}
	}

	private List<String> properties(SickService service) {
		String configuration = "spring.cloud.loadbalancer.clients." + service.name() + ".configurations=";
		String route = "spring.cloud.gateway.server.webflux.routes[0].";
		return switch (service.row()) {
			// Only Roster follows weights by default.
			case LIGHT, LIGHT_ERRORS ->
				this.without.contains(ChildProcess.ROSTER) ? List.of(configuration + "weighted") : List.of();
			case DEAD_BY_COOKIE -> List.of(configuration + "request-based-sticky-session");
			case DEAD_PREFERRED -> List.of(configuration + "same-instance-preference");
			case DEAD_WEBSOCKET -> List.of("spring.main.web-application-type=reactive", "server.address=127.0.0.1",
					"server.port=" + this.gatewayPort, route + "id=websocket", route + "uri=lb:ws://" + service.name(),
					route + "predicates[0]=Path=/**");
			default -> List.of();
		};
	}

	@Override
	public void addStartingInstance(SickService service) throws Exception {
		register(service, SickService.SPECIAL);
	}

	private void register(SickService service, int index) throws Exception {
		Map<String, String> metadata = new HashMap<>(Map.of("instance_status", "UP"));
		if (service.row().weighted()) {
			metadata.put("weight", Integer.toString(service.weight(index)));
		}
		if (service.starts(index)) {
			metadata.put("warm-up", service.warmUp().toString());
		}
		String id = SickService.id(index);
		ServiceInstance<ZookeeperInstance> instance = ServiceInstance.<ZookeeperInstance>builder()
			.name(service.name())
			.id(id)
			.address("127.0.0.1")
			.port(service.port(index))
			.uriSpec(new UriSpec("{scheme}://{address}:{port}"))
			.payload(new ZookeeperInstance(id, service.name(), metadata))
			.build();
		this.client.create()
			.creatingParentsIfNeeded()
			.withMode(CreateMode.EPHEMERAL)
			.forPath("/services/" + service.name() + "/" + id,
					new JsonInstanceSerializer<>(ZookeeperInstance.class).serialize(instance));
	}

	@Override
	public Route route(SickService service, CallerProcess outside) {
		Kind kind = Kind.of(service);
		return (kind == Kind.WEBSOCKET) ? new Route(outside, "http://127.0.0.1:" + this.gatewayPort + "/")
				: new Route(Objects.requireNonNull(this.applications.get(kind)), "http://" + service.name() + "/");
	}

	@Override
	public void close() {
		this.applications.values().forEach(CallerProcess::close);
	}

	private static List<String> concat(List<String> first, List<String> second) {
		return Stream.concat(first.stream(), second.stream()).toList();
	}

	/** The applications, by the libraries that they do not have. */
	private enum Kind {

		JDK(concat(GATEWAY, List.of(APACHE))), POST(GATEWAY), WEBSOCKET(List.of(APACHE));

		private final List<String> without;

		Kind(List<String> without) {
			this.without = concat(concat(SERVLETS, ONLY_FOR_CALL), without);
		}

		static Kind of(SickService service) {
			return switch (service.row()) {
				case POST -> POST;
				case DEAD_WEBSOCKET -> WEBSOCKET;
				default -> JDK;
			};
		}

	}

}
