package io.roster.benchmark;

import java.util.concurrent.Callable;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.NameResolverRegistry;
import io.grpc.stub.ClientCalls;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.grpc.client.ChannelBuilderOptions;
import org.springframework.grpc.client.GrpcChannelFactory;
import org.springframework.web.reactive.function.client.WebClient;

/**
 * The clients on Netty, with their default pools.
 */
@Configuration(proxyBeanMethods = false)
class ReactiveCalls {

	@Bean(defaultCandidate = false)
	@LoadBalanced
	WebClient.Builder balanced(ObjectProvider<WebClientCustomizer> customizers) {
		WebClient.Builder builder = WebClient.builder();
		customizers.orderedStream().forEach((customizer) -> customizer.customize(builder));
		return builder;
	}

	static Callable<Boolean> webClient(ApplicationContext context, String host) {
		WebClient.Builder builder = CallApplication.isAddress(host) ? context.getBean(WebClient.Builder.class)
				: context.getBean("balanced", WebClient.Builder.class);
		WebClient client = builder.build();
		String url = "http://" + host + "/";
		return () -> CallBackends.BODY.equals(client.get().uri(url).retrieve().bodyToMono(String.class).block());
	}

	static Callable<Boolean> grpc(ApplicationContext context, String target) {
		ChannelBuilderOptions options = ChannelBuilderOptions.defaults();
		if (target.startsWith(PortListResolver.SCHEME)) {
			NameResolverRegistry.getDefaultRegistry().register(new PortListResolver());
			options = options.withCustomizer((name, builder) -> builder.defaultLoadBalancingPolicy("round_robin"));
		}
		Channel channel = context.getBean(GrpcChannelFactory.class).createChannel(target, options);
		return () -> ClientCalls.blockingUnaryCall(channel, GrpcBenchmark.ROUND, CallOptions.DEFAULT,
				0) == CallBackends.NUMBER;
	}

}
