package io.roster.config.spring.beans;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.annotation.PostConstruct;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.webflux.autoconfigure.WebFluxProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.gateway.handler.predicate.PathRoutePredicateFactory;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.core.OverridingClassLoader;
import org.springframework.core.retry.RetryException;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.core.retry.Retryable;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.servlet.config.annotation.CorsRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each nested class with {@link Copies} is a small application, which names all values
 * that a change would not reach.
 */
@Tag("slow")
class OldCopiesTests {

	private static final Logger log = LoggerFactory.getLogger(OldCopiesTests.class);

	private static final Map<String, String> BEANS_BY_PROPERTY = Map.of("ride.price", "ride", "ride.host", "ride",
			"ride.stops[0]", "ride", "ride.seconds", "ride", "ride.day.rate", "ride", "ride.night.rate", "ride",
			"ride.window.from", "ride", "rental.price", "rental", "greeting", "scopedTarget.greeter", "farewell",
			"scopedTarget.greeter");

	static Stream<Class<?>> applications() {
		return Stream.of(OldCopiesTests.class.getDeclaredClasses())
			.filter((type) -> type.isAnnotationPresent(Copies.class))
			.sorted(Comparator.comparing(Class::getName));
	}

	@ParameterizedTest
	@MethodSource("applications")
	void findsExactlyTheCopiedValues(Class<?> application) {
		assertThat(reasons(application).keySet())
			.containsExactlyInAnyOrder(application.getAnnotation(Copies.class).value());
	}

	@Test
	void namesTheBeanWithTheCopy() {
		assertThat(reasons(InConstructor.class)).containsEntry("ride.price",
				"bean 'application' has read it at the start, and may keep the old value");
	}

	@Test
	void claimsNothingAboutAUserWithoutAClassFile() throws ClassNotFoundException {
		ClassLoader withoutFiles = new OverridingClassLoader(getClass().getClassLoader()) {

			@Override
			protected boolean isEligibleForOverriding(String name) {
				return name.equals(Timetable.class.getName());
			}

			@Override
			public @Nullable URL getResource(String name) {
				return null;
			}

			@Override
			protected InputStream openStreamForClass(String name) {
				try {
					return getParent().getResource(name.replace('.', '/') + ".class").openStream();
				}
				catch (IOException ex) {
					throw new IllegalStateException(ex);
				}
			}

		};
		assertThat(reasons(withoutFiles.loadClass(Timetable.class.getName())))
			.containsEntry("ride.price", "bean 'application' may keep the old value: its code cannot be read")
			.doesNotContainKeys("rental.price", "greeting");
	}

	private static Map<String, String> reasons(Class<?> application) {
		Map<String, Class<?>> types = new HashMap<>();
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.getBeanFactory().addBeanPostProcessor(new BeanPostProcessor() {

				@Override
				public Object postProcessBeforeInitialization(Object bean, String name) {
					types.put(name, ClassUtils.getUserClass(bean));
					return bean;
				}

			});
			context.addBeanFactoryPostProcessor(new org.springframework.cloud.context.scope.refresh.RefreshScope());
			context.registerBean("ride", Ride.class);
			context.registerBean("rental", Rental.class);
			context.registerBean("greeter", Greeter.class);
			context.registerBean("application", application);
			context.refresh();
			Stream.of(context.getBeanDefinitionNames()).forEach(context::getBean);
			Set<String> singletons = types.keySet()
				.stream()
				.filter(context.getBeanFactory()::containsSingleton)
				.collect(Collectors.toSet());
			OldCopies copies = new OldCopies(context.getDefaultListableBeanFactory(),
					(name) -> name.startsWith("io.roster."), types);
			Map<String, String> reasons = new HashMap<>();
			BEANS_BY_PROPERTY
				.forEach((key, bean) -> copies.find(bean, Set.of(ConfigurationPropertyName.of(key)), singletons)
					.ifPresent((verdict) -> reasons.put(key, verdict.reason())));
			return reasons;
		}
	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface Copies {

		String[] value();

	}

	interface Priced {

		int getPrice();

	}

	public static class Prices implements Priced {

		private int price = 2;

		@Override
		public int getPrice() {
			return this.price;
		}

		void setPrice(int price) {
			this.price = price;
		}

	}

	@ConfigurationProperties("rental")
	static class Rental extends Prices {

	}

	@ConfigurationProperties("ride")
	public static class Ride extends Prices {

		final Tariff day = new Tariff();

		final Tariff night = new Tariff();

		Window window = new Window(1);

		List<String> stops = new ArrayList<>();

		public String host = "localhost";

		String url = "";

		long millis;

		void setSeconds(int seconds) {
			this.millis = seconds * 1000L;
		}

		@PostConstruct
		void init() {
			this.url = "http://" + this.host;
		}

	}

	static class Tariff {

		int rate;

	}

	record Window(int from) {
	}

	@RefreshScope
	static class Greeter {

		@Value("${greeting:Hello}")
		String greeting = "";

		@Value("${farewell:Bye}")
		String farewell = "";

		String greet() {
			return this.greeting;
		}

	}

	record Fare(int price) {

		Fare(Ride ride) {
			this(ride.getPrice());
		}

	}

	record Till(Ride ride) implements IntSupplier {

		@Override
		public int getAsInt() {
			return this.ride.getPrice();
		}

	}

	@Copies({})
	static class AtEachCall {

		private final Ride ride;

		AtEachCall(Ride ride) {
			this.ride = ride;
		}

		int price() {
			return this.ride.getPrice();
		}

	}

	@Copies("ride.price")
	@Import(AtEachCall.class)
	static class InConstructor {

		final Ride ride;

		final int price;

		InConstructor(Ride ride, Rental rental) {
			this.ride = ride;
			this.price = ride.getPrice();
		}

	}

	@Copies({ "ride.price", "rental.price", "ride.host", "ride.seconds" })
	static class InInitializers implements InitializingBean {

		@Autowired
		Ride ride;

		int price;

		String url = "";

		long millis;

		@Autowired
		void setRental(Rental rental) {
			this.price = rental.getPrice();
		}

		@PostConstruct
		void init() {
			this.price += twice();
			this.url = this.ride.url;
		}

		private int twice() {
			int price = this.ride.getPrice();
			return 2 * price;
		}

		@Override
		public void afterPropertiesSet() {
			this.millis = this.ride.millis;
		}

	}

	@Copies("ride.price")
	static class InFieldInitializer extends AtEachCall {

		final int price = price();

		InFieldInitializer(Ride ride) {
			super(ride);
		}

	}

	@Copies({ "ride.price", "ride.host", "rental.price" })
	static class InBeanMethods {

		@Bean
		Fare fare(Ride ride) {
			return new Fare(ride);
		}

		@Bean
		RestClient client(Ride ride) {
			return RestClient.builder().requestFactory((uri, method) -> {
				throw new IOException("Failed after " + ride.millis);
			}).defaultHeaders((headers) -> headers.add("Host", ride.host)).build();
		}

		@Bean
		IntSupplier capturesValue(Rental rental) {
			int price = rental.getPrice();
			return () -> price;
		}

	}

	@Copies({ "ride.day.rate", "ride.window.from", "ride.stops[0]" })
	record Nested(int rate, Window window, List<String> stops) {

		@Autowired
		Nested(Ride ride) {
			this(ride.day.rate, ride.window, ride.stops);
		}

	}

	@Copies({})
	record NestedReference(Tariff day) {

		@Autowired
		NestedReference(Ride ride) {
			this(ride.day);
		}

	}

	@Copies({})
	static class LogsAndChecks extends AtEachCall {

		final long started;

		LogsAndChecks(Ride ride) {
			super(ride);
			log.info("{} at {} for {}", ride.getPrice(), ride.host, ride.millis);
			int price = price();
			log.atInfo().log("Price: " + price);
			Assert.isTrue(ride.day.rate >= 0, "negative");
			if (ride.night.rate < 0) {
				throw new IllegalArgumentException("negative: " + ride.night.rate);
			}
			if (ride.window.from() > 1) {
				log.warn("Late: {}", ride.millis > 0 ? "slow" : "quick");
			}
			for (String stop : ride.stops) {
				log.info("Stop: {}", stop);
			}
			price();
			this.started = System.nanoTime();
		}

	}

	@Copies({ "ride.price", "ride.seconds", "ride.day.rate", "rental.price" })
	static class LogsAndCopies {

		final int[] rates = new int[1];

		final AtomicInteger price = new AtomicInteger();

		boolean slow;

		LogsAndCopies(Ride ride, Rental rental) {
			int price = ride.getPrice();
			log.info("Price: {}", price);
			this.price.set(price);
			this.rates[0] = ride.day.rate;
			log.info("Host: {}", ride.host);
			if (ride.millis > 0) {
				log.info("Slow");
				Assert.hasText(ride.host, "no host");
				this.slow = true;
			}
			log.info("Both: {}", this.price.addAndGet(rental.getPrice()));
		}

	}

	@Copies({ "ride.price", "ride.seconds", "ride.day.rate" })
	static class Decides {

		final int size;

		boolean free;

		boolean started;

		Decides(Ride ride) {
			this.size = (ride.millis > 0) ? 1 : 2;
			if (ride.getPrice() > 0) {
				log.info("Not free");
			}
			else {
				this.free = true;
			}
			if (ride.day.rate == 0) {
				return;
			}
			this.started = true;
		}

	}

	@Copies({})
	static class LaterInLambdas {

		@Bean
		Supplier<String> later(Ride ride, Greeter greeter) {
			IntSupplier price = ride::getPrice;
			return () -> greeter.greet() + price.getAsInt() + ride.host;
		}

	}

	@Copies("ride.price")
	static class AtOnceInLambda {

		final int price;

		AtOnceInLambda(Ride ride) {
			this.price = Optional.of(ride).map(Ride::getPrice).orElse(0);
		}

	}

	@Copies({ "ride.host", "ride.price", "rental.price" })
	static class HandsOverLambdas {

		@Bean
		PathRoutePredicateFactory paths() {
			return new PathRoutePredicateFactory(new WebFluxProperties());
		}

		@Bean
		RouteLocator routes(Ride ride, ConfigurableApplicationContext context) {
			return new RouteLocatorBuilder(context).routes()
				.route("a", (route) -> route.path("/a").uri("http://" + ride.host))
				.build();
		}

		@Bean
		Fare retried(Ride ride) throws RetryException {
			return new Fare(new RetryTemplate().execute(() -> ride.getPrice()));
		}

		@Bean
		Fare awaited(Rental rental) {
			Supplier<Integer> price = rental::getPrice;
			return new Fare(CompletableFuture.supplyAsync(price, Runnable::run).join());
		}

	}

	@Copies("ride.price")
	static class KeepsReferenceAndResultOfLambda extends AtEachCall {

		final int price;

		KeepsReferenceAndResultOfLambda(Ride ride) throws RetryException {
			super(ride);
			this.price = new RetryTemplate().execute(ride::getPrice);
			new CompletableFuture<String>().thenAccept((path) -> new StringWriter().write(ride.host + path));
		}

	}

	@Copies("rental.price")
	static class HandsOverProperties {

		@Bean
		Prices copy(Rental rental) {
			Prices copy = new Prices();
			BeanUtils.copyProperties(rental, copy);
			return copy;
		}

	}

	@Copies("rental.price")
	static class HandsOverField {

		@Autowired
		Rental rental;

		@Bean
		Map<?, ?> converted() {
			return new JsonMapper().convertValue(this.rental, Map.class);
		}

	}

	@Copies("rental.price")
	static class HandsOverAnonymousClass {

		@Bean
		Fare awaited(Rental rental) throws RetryException {
			return new Fare(new RetryTemplate().execute(new Retryable<Integer>() {

				@Override
				public Integer execute() {
					return rental.getPrice();
				}

			}));
		}

	}

	@Copies({})
	static class LaterInLibraries {

		@Bean
		Gauge gauge(Ride ride) {
			return Gauge.builder("price", ride, Ride::getPrice).register(new SimpleMeterRegistry());
		}

		@Bean
		RestClient client(Ride ride) {
			return RestClient.builder().defaultRequest((request) -> request.header("Host", ride.host)).build();
		}

		@Bean
		RouterFunction<ServerResponse> page(Ride ride) {
			return RouterFunctions.route().GET("/", (request) -> ServerResponse.ok().body(ride.host)).build();
		}

		@Bean
		Meter meter(Rental rental) {
			return new Meter(rental::getPrice);
		}

		record Meter(IntSupplier price) {
		}

	}

	@Copies({})
	static class ChecksWithFunctions extends AtEachCall {

		ChecksWithFunctions(Ride ride) {
			super(ride);
			if (!StringUtils.hasText(ride.host)) {
				throw new IllegalStateException("no host");
			}
			Objects.requireNonNull(ride.window, "window");
			URI.create(ride.url);
			log.info("Price: {}", mask(ride.getPrice()));
		}

		static String mask(int price) {
			return price / 10 + "*";
		}

	}

	@Copies({ "ride.host", "ride.stops[0]", "ride.price", "ride.window.from" })
	static class CopiesWithFunctions {

		final Window window;

		final Predicate<String> isStop;

		final String price;

		CopiesWithFunctions(Ride ride) {
			this.window = Objects.requireNonNull(ride.window);
			this.isStop = ride.stops::contains;
			this.price = ChecksWithFunctions.mask(ride.getPrice());
			remember(ride.host);
		}

		static boolean remember(String host) {
			return new ArrayList<String>().add(host);
		}

	}

	interface AuditorAware {

		String getCurrentAuditor();

	}

	interface PriceCustomizer {

		int customize(int price);

	}

	@Copies({})
	record CalledBackEachTime(Ride ride) implements AuditorAware, PriceCustomizer {

		@Override
		public String getCurrentAuditor() {
			return this.ride.host;
		}

		@Override
		public int customize(int price) {
			return price + this.ride.getPrice();
		}

	}

	@Copies("rental.price")
	static class ThroughInterface {

		@Bean
		Fare fare(Priced rental) {
			return new Fare(rental.getPrice());
		}

	}

	@Copies("ride.price")
	@Import(AtEachCall.class)
	static class ThroughOtherBean {

		@Bean
		Fare fare(AtEachCall other) {
			return new Fare(other.price());
		}

	}

	@Copies({ "ride.price", "ride.host" })
	static class WithoutDependency {

		@Value("#{ride.host}")
		String host = "";

		@Bean
		Fare fare(ObjectProvider<Ride> ride) {
			return new Fare(ride.getObject().getPrice());
		}

	}

	@Copies("ride.host")
	record InConfigurer(Ride ride) implements WebMvcConfigurer {

		@Override
		public void addCorsMappings(CorsRegistry registry) {
			registry.addMapping("/**").allowedOrigins(this.ride.host);
		}

	}

	@Copies("ride.price")
	static class InFirstTasks implements CommandLineRunner {

		@Autowired
		Ride ride;

		int price;

		@Override
		public void run(String... arguments) throws IOException {
			new StringWriter().write(this.ride.host);
		}

		@EventListener(ApplicationReadyEvent.class)
		void onReady() {
			this.price = this.ride.getPrice();
		}

	}

	@Copies("ride.host")
	static class RenewedByListener {

		@Autowired
		Ride ride;

		int price;

		String host = "";

		@PostConstruct
		void init() {
			this.price = this.ride.getPrice();
			this.host = this.ride.host;
		}

		@EventListener(EnvironmentChangeEvent.class)
		void onChange() {
			this.price = this.ride.getPrice();
			log.info("Host: {}", this.ride.host);
		}

	}

	@Copies("greeting")
	static class FromRefreshScope {

		final String greeting;

		FromRefreshScope(Greeter greeter) {
			this.greeting = greeter.greet();
		}

	}

	@Copies({})
	@Configuration
	@RefreshScope
	static class RefreshedConfigurationPassesReference {

		private final Ride ride;

		final int price;

		RefreshedConfigurationPassesReference(Ride ride) {
			this.ride = ride;
			this.price = ride.getPrice();
		}

		@Bean
		Till till() {
			return new Till(this.ride);
		}

	}

	@Copies({ "ride.price", "rental.price" })
	@Configuration
	@RefreshScope
	static class RefreshedConfigurationPassesValue {

		private final Ride ride;

		private final int price;

		RefreshedConfigurationPassesValue(Ride ride, Rental rental) {
			this.ride = ride;
			this.price = rental.getPrice();
		}

		@Bean
		Fare fare() {
			return new Fare(this.ride.getPrice());
		}

		@Bean
		IntSupplier keepsTheOldInstance() {
			return () -> this.price;
		}

	}

	@Copies({})
	@Configuration
	static class CallsRefreshedBeanMethod {

		@Autowired
		Ride ride;

		@Bean
		@RefreshScope
		IntSupplier refreshed() {
			int price = this.ride.getPrice();
			return () -> price;
		}

		@Bean
		Supplier<Integer> singleton() {
			return refreshed()::getAsInt;
		}

	}

	@Copies("rental.price")
	static class InOtherScopes {

		@Bean
		@RefreshScope
		IntSupplier refreshed(Ride ride) {
			int price = ride.getPrice();
			return () -> price;
		}

		@Bean
		@Scope("prototype")
		Fare prototype(Rental rental) {
			return new Fare(rental.getPrice());
		}

		@Bean
		Supplier<Integer> singleton(IntSupplier refreshed, Fare prototype) {
			return () -> refreshed.getAsInt() + prototype.price();
		}

	}

}
