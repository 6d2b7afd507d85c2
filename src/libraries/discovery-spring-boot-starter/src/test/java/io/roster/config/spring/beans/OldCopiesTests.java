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
 * that a change would not reach. Only the certain copies are reported.
 */
@Tag("slow")
class OldCopiesTests {

	private static final Logger log = LoggerFactory.getLogger(OldCopiesTests.class);

	private static final Map<String, List<String>> PROPERTIES_BY_BEAN = Map.of("ride",
			List.of("ride.price", "ride.host", "ride.stops[0]", "ride.zones[0]", "ride.seconds", "ride.day.rate",
					"ride.night.rate", "ride.window.from"),
			"rental", List.of("rental.price"), "scopedTarget.greeter", List.of("greeting", "farewell"));

	static Stream<Class<?>> applications() {
		return Stream.of(OldCopiesTests.class.getDeclaredClasses())
			.filter((type) -> type.isAnnotationPresent(Copies.class))
			.sorted(Comparator.comparing(Class::getName));
	}

	@ParameterizedTest
	@MethodSource("applications")
	void findsExactlyTheCertainCopies(Class<?> application) {
		assertThat(reasons(application).keySet())
			.containsExactlyInAnyOrder(application.getAnnotation(Copies.class).reported());
	}

	@Test
	void namesTheBeanWithTheCopy() {
		assertThat(reasons(InConstructor.class)).containsEntry("ride.price",
				"bean 'application' has copied it at the start");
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
		assertThat(reasons(Timetable.class)).containsOnlyKeys("ride.price");
		assertThat(reasons(withoutFiles.loadClass(Timetable.class.getName()))).isEmpty();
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
			OldCopies copies = new OldCopies(context.getDefaultListableBeanFactory(), types);
			Map<String, String> reasons = new HashMap<>();
			PROPERTIES_BY_BEAN.forEach((bean, keys) -> {
				for (String key : keys) {
					copies.find(bean, Set.of(ConfigurationPropertyName.of(key)), singletons::contains)
						.ifPresent((verdict) -> reasons.put(key, verdict.reason()));
				}
			});
			return reasons;
		}
	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface Copies {

		String[] reported() default {};

		/** The copies that the rule does not cover, and that count as in use. */
		String[] missed() default {};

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

		final List<String> zones = new ArrayList<>();

		public String host = "localhost";

		String url = "";

		long millis;

		public void setStops(List<String> stops) {
			this.stops = stops;
		}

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

	@Copies
	static class LoggerOfItsClass {

		final Logger logger = LoggerFactory.getLogger(getClass());

		final Ride ride;

		LoggerOfItsClass(Ride ride) {
			this.ride = ride;
		}

		@PostConstruct
		void announce() {
			if (this.ride.getPrice() == 0) {
				this.logger.info("Free");
				return;
			}
			this.logger.info("Price: {}", this.ride.getPrice());
		}

	}

	@Copies
	static class TemporaryObjects {

		final int standard = new Ride().getPrice();

		@Nullable Fare fare;

		TemporaryObjects(Ride ride) {
			log.info("Fare: {}", new Fare(ride.getPrice()));
			if (ride.host.isEmpty()) {
				this.fare = new Fare(ride.getPrice());
				throw new IllegalStateException(ride.host);
			}
		}

	}

	@Copies(reported = { "ride.price", "ride.host", "ride.night.rate", "rental.price" })
	static class AfterAGuard {

		@Autowired
		Ride ride;

		String host = "";

		long rate;

		@PostConstruct
		void init() {
			if (this.ride.host.isEmpty()) {
				throw new IllegalStateException("no host");
			}
			this.host = this.ride.host;
			this.rate = this.ride.night.rate;
		}

		@Bean
		Offer offer(Rental rental) {
			Offer offer = new Offer(this.ride.getPrice(), "day", new Fare(rental.getPrice()));
			log.info("Offer: {}", offer);
			return offer;
		}

		record Offer(Integer price, String label, Fare fare) {
		}

	}

	@Copies
	static class RenewedByTask {

		final Ride ride;

		int price;

		RenewedByTask(Ride ride) {
			this.ride = ride;
			this.price = ride.getPrice();
		}

		void renew() {
			this.price = this.ride.getPrice();
		}

	}

	@Copies
	static class RenewedByOtherBean {

		@Bean
		AtomicInteger price(Ride ride) {
			return new AtomicInteger(ride.getPrice());
		}

		@Bean
		Renewal renewal(Ride ride, AtomicInteger price) {
			return new Renewal(ride, price);
		}

		record Renewal(Ride ride, AtomicInteger price) {

			@EventListener(EnvironmentChangeEvent.class)
			void onChange() {
				this.price.set(this.ride.getPrice());
			}

		}

	}

	@Copies(missed = "rental.price")
	static class FromOneOfTwoBeans {

		final int price;

		FromOneOfTwoBeans(Priced ride, Priced rental) {
			this.price = rental.getPrice();
		}

	}

	@Copies
	record ListReference(List<String> zones) {

		@Autowired
		ListReference(Ride ride) {
			this(ride.zones);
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

	@Copies
	static class AtEachCall {

		private final Ride ride;

		AtEachCall(Ride ride) {
			this.ride = ride;
		}

		int price() {
			return this.ride.getPrice();
		}

	}

	@Copies(reported = "ride.price")
	@Import(AtEachCall.class)
	static class InConstructor {

		final Ride ride;

		final int price;

		InConstructor(Ride ride, Rental rental) {
			this.ride = ride;
			this.price = ride.getPrice();
		}

	}

	@Copies(missed = { "ride.price", "rental.price", "ride.host", "ride.seconds" })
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

	@Copies(missed = "ride.price")
	static class InFieldInitializer extends AtEachCall {

		final int price = price();

		InFieldInitializer(Ride ride) {
			super(ride);
		}

	}

	@Copies(missed = { "ride.price", "ride.host", "rental.price" })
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

	@Copies(reported = { "ride.day.rate", "ride.window.from", "ride.stops[0]" })
	record Nested(int rate, Window window, List<String> stops) {

		@Autowired
		Nested(Ride ride) {
			this(ride.day.rate, ride.window, ride.stops);
		}

	}

	@Copies
	record NestedReference(Tariff day) {

		@Autowired
		NestedReference(Ride ride) {
			this(ride.day);
		}

	}

	@Copies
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

	@Copies(missed = { "ride.price", "ride.seconds", "ride.day.rate", "rental.price" })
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

	@Copies(missed = { "ride.price", "ride.seconds", "ride.day.rate" })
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

	@Copies
	static class LaterInLambdas {

		@Bean
		Supplier<String> later(Ride ride, Greeter greeter) {
			IntSupplier price = ride::getPrice;
			return () -> greeter.greet() + price.getAsInt() + ride.host;
		}

	}

	@Copies(missed = "ride.price")
	static class AtOnceInLambda {

		final int price;

		AtOnceInLambda(Ride ride) {
			this.price = Optional.of(ride).map(Ride::getPrice).orElse(0);
		}

	}

	@Copies(missed = { "ride.host", "ride.price", "rental.price" })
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

	@Copies(missed = "ride.price")
	static class KeepsReferenceAndResultOfLambda extends AtEachCall {

		final int price;

		KeepsReferenceAndResultOfLambda(Ride ride) throws RetryException {
			super(ride);
			this.price = new RetryTemplate().execute(ride::getPrice);
			new CompletableFuture<String>().thenAccept((path) -> new StringWriter().write(ride.host + path));
		}

	}

	@Copies(missed = "rental.price")
	static class HandsOverProperties {

		@Bean
		Prices copy(Rental rental) {
			Prices copy = new Prices();
			BeanUtils.copyProperties(rental, copy);
			return copy;
		}

	}

	@Copies(missed = "rental.price")
	static class HandsOverField {

		@Autowired
		Rental rental;

		@Bean
		Map<?, ?> converted() {
			return new JsonMapper().convertValue(this.rental, Map.class);
		}

	}

	@Copies(missed = "rental.price")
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

	@Copies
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

	@Copies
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

	@Copies(missed = { "ride.host", "ride.stops[0]", "ride.price", "ride.window.from" })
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

	@Copies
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

	@Copies(reported = "rental.price")
	static class ThroughInterface {

		@Bean
		Fare fare(Priced rental) {
			return new Fare(rental.getPrice());
		}

	}

	@Copies(missed = "ride.price")
	@Import(AtEachCall.class)
	static class ThroughOtherBean {

		@Bean
		Fare fare(AtEachCall other) {
			return new Fare(other.price());
		}

	}

	@Copies(missed = { "ride.price", "ride.host" })
	static class WithoutDependency {

		@Value("#{ride.host}")
		String host = "";

		@Bean
		Fare fare(ObjectProvider<Ride> ride) {
			return new Fare(ride.getObject().getPrice());
		}

	}

	@Copies(missed = "ride.host")
	record InConfigurer(Ride ride) implements WebMvcConfigurer {

		@Override
		public void addCorsMappings(CorsRegistry registry) {
			registry.addMapping("/**").allowedOrigins(this.ride.host);
		}

	}

	@Copies(missed = "ride.price")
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

	@Copies(missed = "ride.host")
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

	@Copies(missed = "greeting")
	static class FromRefreshScope {

		final String greeting;

		FromRefreshScope(Greeter greeter) {
			this.greeting = greeter.greet();
		}

	}

	@Copies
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

	@Copies(reported = "ride.price", missed = "rental.price")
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

	@Copies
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

	@Copies(missed = "rental.price")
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
