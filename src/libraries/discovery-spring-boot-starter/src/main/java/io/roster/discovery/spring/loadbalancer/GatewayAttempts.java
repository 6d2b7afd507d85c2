package io.roster.discovery.spring.loadbalancer;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.gateway.server.mvc.common.MvcUtils;

/**
 * Creates the first attempt when Spring Cloud Gateway on WebMVC starts to load-balance a
 * request, and stores it in a request attribute for {@link FailoverProxyExchange}. This
 * works because the gateway's load balancer filter passes on the attributes of the
 * incoming request. The other callbacks do nothing.
 */
record GatewayAttempts(Failover failover) implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

	/**
	 * Stores a new first attempt in the request's attributes if these contain the
	 * gateway's original URL. Ignores the requests of other clients.
	 */
	@Override
	public void onStart(Request<Object> request) {
		RequestData data = ServiceBalancers.requestData(request);
		if (data != null && data.getAttributes().containsKey(MvcUtils.GATEWAY_ORIGINAL_REQUEST_URL_ATTR)) {
			data.getAttributes().put(Attempt.ATTRIBUTE, this.failover.firstAttempt(data.getHttpMethod(), null));
		}
	}

	@Override
	public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
	}

	@Override
	public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
	}

}
