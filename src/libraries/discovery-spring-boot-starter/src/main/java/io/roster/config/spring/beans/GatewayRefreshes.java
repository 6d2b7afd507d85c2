package io.roster.config.spring.beans;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.roster.config.spring.beans.GatewayLimits.LimitedRoute;
import io.roster.config.spring.beans.GatewayLimits.Limiter;
import io.roster.config.spring.beans.GatewayWeights.WeightedRoute;
import io.roster.config.spring.trial.Reasons;
import io.roster.config.spring.values.PropertyChange;
import io.roster.config.spring.values.ValueAddress;
import io.roster.discovery.report.ReportOnConfig.Kind;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.gateway.config.GatewayProperties;
import org.springframework.cloud.gateway.event.PredicateArgsEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesResultEvent;
import org.springframework.cloud.gateway.filter.FilterDefinition;
import org.springframework.cloud.gateway.route.CachingRouteLocator;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.cloud.gateway.route.RouteDefinition;
import org.springframework.cloud.gateway.support.WeightConfig;
import org.springframework.context.ApplicationEvent;

/**
 * Observes how Spring Cloud Gateway rebuilds its routes, and finds the accepted changes
 * that have not taken effect. Does nothing in other applications.
 */
public final class GatewayRefreshes {

	private static final Logger log = LoggerFactory.getLogger(GatewayRefreshes.class);

	private static final int MAX_WAIT_SECONDS = 5;

	/** Matches {@code name=value} for the short and the long form of the predicate. */
	private static final Pattern WEIGHT = Pattern
		.compile("(?i).*\\.predicates\\[\\d+](=weight=.*|\\.name=weight|\\.args\\.(weight|group)=.*)");

	private static final Verdict WEBMVC_WEIGHT = new Verdict(Kind.RESTART,
			"the WebMVC gateway reads weights only at the start");

	private final ListableBeanFactory beans;

	private final GatewayWeights weights = new GatewayWeights();

	private final GatewayLimits limits = new GatewayLimits();

	/** The changes of the WebFlux gateway's routes since its last successful refresh. */
	private final Map<ValueAddress, PropertyChange> pending = new LinkedHashMap<>();

	/** The changes of the WebMVC gateway's weights since its start. */
	private final Map<ValueAddress, PropertyChange> weightChanges = new HashMap<>();

	private volatile Map<ValueAddress, Verdict> webFluxVerdicts = Map.of();

	/** Is {@code null} until the gateway has published the result of a refresh. */
	private volatile @Nullable CountDownLatch nextResult;

	GatewayRefreshes(ListableBeanFactory beans) {
		this.beans = beans;
	}

	/**
	 * Records changes that have been bound, before the gateway rebuilds its routes.
	 */
	public synchronized void expectRefresh(List<PropertyChange> changes) {
		for (PropertyChange change : changes) {
			if (change.names().stream().noneMatch((name) -> GatewayRoutes.areBuiltFrom(name, this.beans))) {
				continue;
			}
			if (this.nextResult != null) {
				this.pending.put(change.key(), since(this.pending, change));
				this.nextResult = new CountDownLatch(1);
			}
			else if (this.beans.containsBean(GatewayRoutes.WEBMVC_BEAN)) {
				recordWebMvcWeight(change);
			}
		}
	}

	private static PropertyChange since(Map<ValueAddress, PropertyChange> earlier, PropertyChange change) {
		String before = earlier.getOrDefault(change.key(), change).before();
		return new PropertyChange(change.key(), before, change.after(), change.zxid(), change.names(),
				change.literal());
	}

	private void recordWebMvcWeight(PropertyChange change) {
		PropertyChange sinceStart = since(this.weightChanges, change);
		if (isWeight(change.key(), sinceStart.before()) || isWeight(change.key(), sinceStart.after())) {
			this.weightChanges.put(change.key(), sinceStart);
		}
		else {
			this.weightChanges.remove(change.key());
		}
	}

	private static boolean isWeight(ValueAddress key, @Nullable String text) {
		return WEIGHT.matcher(key.property() + "=" + text).matches() && text != null;
	}

	/** A new route moves the weights of the later routes to other keys. */
	private boolean haveWeightsChanged() {
		return !weights(PropertyChange::before).equals(weights(PropertyChange::after));
	}

	private List<String> weights(Function<PropertyChange, @Nullable String> text) {
		return this.weightChanges.values()
			.stream()
			.filter((change) -> isWeight(change.key(), text.apply(change)))
			.map((change) -> String.valueOf(text.apply(change)))
			.sorted()
			.toList();
	}

	/**
	 * Waits up to five seconds for the result of the expected refresh, which runs on
	 * another thread if routes also come from discovery or from a database.
	 */
	public void awaitRefresh() {
		CountDownLatch result = this.nextResult;
		try {
			if (result != null && !result.await(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
				log.debug("The gateway has not refreshed its routes yet");
				result.countDown();
			}
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Handles an event of the WebFlux gateway, and ignores all others. Never throws,
	 * because that would fail the gateway's refresh.
	 * @param onNewVerdicts called if the event has changed a verdict
	 */
	public void onEvent(ApplicationEvent event, Runnable onNewVerdicts) {
		// The name is checked first, because the gateway's classes may be absent.
		if (!event.getClass().getName().startsWith("org.springframework.cloud.gateway.event.")) {
			return;
		}
		try {
			Map<ValueAddress, Verdict> before = this.webFluxVerdicts;
			WebFlux.dispatch(event, this);
			if (!before.equals(this.webFluxVerdicts)) {
				onNewVerdicts.run();
			}
		}
		catch (RuntimeException ex) {
			log.debug("An event of the gateway could not be evaluated", ex);
		}
	}

	private synchronized void onResult(@Nullable Throwable failure) {
		List<PropertyChange> changes = new ArrayList<>(this.pending.values());
		if (failure == null) {
			this.weights.attributeLeftovers(changes);
			this.limits.attributeLeftovers(changes);
			this.pending.clear();
		}
		Map<ValueAddress, Verdict> verdicts = new HashMap<>(this.weights.verdicts());
		verdicts.putAll(this.limits.verdicts());
		if (failure != null) {
			Reasons.Reason reason = Reasons.of("the gateway keeps its old routes, and may not start again: ", changes,
					failure);
			for (PropertyChange change : changes) {
				if (!Objects.equals(change.before(), change.after())) {
					verdicts.put(change.key(), new Verdict(Kind.RESTART, reason.reported(), reason.quoted()));
				}
			}
		}
		this.webFluxVerdicts = verdicts;
		if (this.nextResult == null) {
			this.nextResult = new CountDownLatch(0);
		}
		this.nextResult.countDown();
	}

	/**
	 * Returns why a change of the routes is not in use, or empty if there is no such
	 * reason.
	 */
	synchronized Optional<Verdict> verdict(ValueAddress key) {
		PropertyChange weight = this.weightChanges.get(key);
		if (weight != null && !Objects.equals(weight.before(), weight.after()) && haveWeightsChanged()) {
			return Optional.of(WEBMVC_WEIGHT);
		}
		return Optional.ofNullable(this.webFluxVerdicts.get(key));
	}

	/**
	 * Returns the keys that have a verdict, including those of deleted values.
	 */
	synchronized Stream<ValueAddress> valuesNotInUse() {
		List<ValueAddress> keys = new ArrayList<>(this.webFluxVerdicts.keySet());
		keys.addAll(this.weightChanges.keySet());
		return keys.stream();
	}

	/**
	 * Inner class that avoids a hard dependency on the WebFlux gateway.
	 */
	private static final class WebFlux {

		static void dispatch(ApplicationEvent event, GatewayRefreshes refreshes) {
			if (event instanceof PredicateArgsEvent predicate) {
				recordWeight(predicate, refreshes.weights);
			}
			else if (event instanceof RefreshRoutesResultEvent result) {
				if (result.isSuccess() && result.getSource() instanceof CachingRouteLocator cache) {
					// The routes are cached, so the subscriber runs at once.
					cache.getRoutes()
						.collectList()
						.subscribe((routes) -> refreshes.weights.setCurrent(weightedRoutes(routes)));
				}
				refreshes.beans.getBeanProvider(GatewayProperties.class)
					.ifUnique((properties) -> refreshes.limits.setCurrent(limiters(properties)));
				refreshes.onResult(result.getThrowable());
			}
		}

		private static void recordWeight(PredicateArgsEvent predicate, GatewayWeights weights) {
			if (predicate.getArgs().keySet().stream().noneMatch((name) -> name.startsWith("weight."))) {
				return;
			}
			WeightConfig weight = new WeightConfig(predicate.getRouteId());
			new Binder(new MapConfigurationPropertySource(predicate.getArgs())).bind(WeightConfig.CONFIG_PREFIX,
					Bindable.ofInstance(weight));
			weights.record(new WeightedRoute(weight.getGroup(), weight.getRouteId()), weight.getWeight());
		}

		private static List<Limiter> limiters(GatewayProperties properties) {
			List<Limiter> limiters = new ArrayList<>();
			List<RouteDefinition> routes = properties.getRoutes();
			for (int index = 0; index < routes.size(); index++) {
				List<FilterDefinition> filters = new ArrayList<>(properties.getDefaultFilters());
				filters.addAll(routes.get(index).getFilters());
				for (FilterDefinition filter : filters) {
					if ("RequestRateLimiter".equals(filter.getName())) {
						limiters.add(limiter(routes.get(index), index, filter.getArgs()));
					}
				}
			}
			return limiters;
		}

		/** Only the arguments for the limiter have a prefix. */
		private static Limiter limiter(RouteDefinition route, int index, Map<String, String> arguments) {
			String bean = arguments.getOrDefault("rate-limiter", arguments.getOrDefault("rateLimiter", ""));
			boolean hasArguments = arguments.keySet().stream().anyMatch((name) -> name.contains("."));
			return new Limiter(new LimitedRoute(String.valueOf(route.getId()), bean), index, hasArguments);
		}

		private static Set<WeightedRoute> weightedRoutes(List<Route> routes) {
			Set<WeightedRoute> weighted = new HashSet<>();
			for (Route route : routes) {
				route.getPredicate().accept((predicate) -> {
					if (predicate.getConfig() instanceof WeightConfig weight) {
						weighted.add(new WeightedRoute(weight.getGroup(), route.getId()));
					}
				});
			}
			return weighted;
		}

	}

}
