package io.roster.discovery.spring.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolverRegistry;
import io.roster.discovery.spring.lane.AgentBaggage;
import io.roster.discovery.spring.lane.CurrentLane;
import io.roster.discovery.spring.support.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.Environment;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;

/**
 * Customizes the gRPC channels whose target is {@code discovery:///name}. Initializing
 * this class registers Roster's name resolver and load balancing policy in gRPC's
 * JVM-wide registries.
 *
 * @param <T> the type of the channel builder
 */
record DiscoveryChannels<T extends ManagedChannelBuilder<T>>(Environment environment, DiscoveryBeans discovery,
		CurrentLane lane) implements GrpcChannelBuilderCustomizer<T>, ClientInterceptor {

	static {
		NameResolverRegistry.getDefaultRegistry().register(new DiscoveryResolver.Provider());
		LoadBalancerRegistry.getDefaultRegistry().register(new InstanceConnections.Provider());
	}

	private static final Logger logger = LoggerFactory.getLogger(DiscoveryChannels.class);

	/**
	 * Adds the discovery beans and this interceptor to a channel whose {@code discovery:}
	 * target Roster resolves, and leaves other channels unchanged. Unless another load
	 * balancing policy is configured, selects Roster's policy, and logs a warning if gRPC
	 * health checks are enabled, because that policy ignores them.
	 */
	@Override
	public void customize(String channel, T builder) {
		String propertyPrefix = "spring.grpc.client.channel." + channel;
		String target = this.environment.getProperty(propertyPrefix + ".target",
				this.environment.resolvePlaceholders(channel));
		boolean usesRosterResolver = NameResolverRegistry.getDefaultRegistry()
			.getProviderForScheme(DiscoveryResolver.SCHEME) instanceof DiscoveryResolver.Provider;
		if (usesRosterResolver && target.startsWith(DiscoveryResolver.SCHEME + ":")) {
			builder.setNameResolverArg(DiscoveryBeans.KEY, this.discovery).intercept(this);
			// Set the policy here, because a service config from the resolver would
			// replace the application's own.
			if (!this.environment.containsProperty(propertyPrefix + ".default.load-balancing-policy")) {
				builder.defaultLoadBalancingPolicy(InstanceConnections.POLICY);
				Warnings.check(() -> warnOfHealthChecks(propertyPrefix, target));
			}
		}
	}

	private void warnOfHealthChecks(String propertyPrefix, String target) {
		if (this.environment.getProperty(propertyPrefix + ".health.enabled", Boolean.class, false)) {
			logger.warn("{}.health.enabled has no effect on {}. Roster ejects instances whose calls fail; "
					+ "for gRPC's checks, set the load-balancing-policy round_robin", propertyPrefix, target);
		}
	}

	/**
	 * The current lane is captured here, because the instance may be picked later on
	 * another thread.
	 */
	@Override
	public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
		String current = this.lane.get();
		ChannelCall call = new ChannelCall(method, current, this.discovery);
		ClientCall<Q, A> delegate;
		try (var _ = AgentBaggage.of(this.lane).hideOtherLane(current)) {
			delegate = next.newCall(method, options.withOption(ChannelCall.KEY, call));
		}
		boolean streaming = method.getType() != MethodDescriptor.MethodType.UNARY;
		return new ReportedCall<>(delegate, streaming, call.result);
	}

}
