package io.roster.discovery.spring.loadbalancer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequestTransformer;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependencies;
import org.springframework.cloud.zookeeper.discovery.dependency.ZookeeperDependency;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.client.support.HttpRequestWrapper;

/**
 * Adds the headers and the versioned content type from
 * {@code spring.cloud.zookeeper.dependencies} to {@code RestTemplate} and
 * {@code RestClient} requests. Spring Cloud ZooKeeper adds them only for a single
 * {@code RestTemplate}, and only if its own load balancing is enabled.
 */
record DependencyHeaders(ZookeeperDependencies dependencies) implements LoadBalancerRequestTransformer {

	@Override
	public HttpRequest transformRequest(HttpRequest request, @Nullable ServiceInstance instance) {
		HttpRequest original = (request instanceof HttpRequestWrapper wrapper) ? wrapper.getRequest() : request;
		ZookeeperDependency dependency = this.dependencies.getDependencyForAlias(original.getURI().getHost());
		if (dependency == null) {
			return request;
		}
		Map<String, Collection<String>> copy = new HashMap<>();
		request.getHeaders().forEach((name, values) -> copy.put(name, new ArrayList<>(values)));
		HttpHeaders headers = new HttpHeaders();
		dependency.getUpdatedHeaders(copy).forEach((name, values) -> headers.addAll(name, List.copyOf(values)));
		return new RequestWithHeaders(request, headers);
	}

}
