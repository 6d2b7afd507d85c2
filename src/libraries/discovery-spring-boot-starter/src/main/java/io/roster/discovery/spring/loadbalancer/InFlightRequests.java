package io.roster.discovery.spring.loadbalancer;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.micrometer.observation.ObservationRegistry;
import io.roster.discovery.balance.Call;
import io.roster.discovery.balance.Outcome;
import io.roster.discovery.balance.Routing;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpHeaders;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Counts and observes the requests in flight, between the load balancer's callbacks.
 * <p>
 * A request is in flight until the head of its answer is there, whether the rest is read
 * or not. The end is not always told: Spring Cloud's own filter of the {@code WebClient}
 * does not when a request is cancelled, and its blocking client does not when an
 * {@link Error} is thrown. Roster's clients end their {@link Attempt} then. For others a
 * request is held weakly, and one that nobody holds any more has ended.
 */
final class InFlightRequests implements LoadBalancerLifecycle<Object, Object, ServiceInstance> {

	private static final boolean WEB_MVC = ClassUtils
		.isPresent("org.springframework.web.servlet.function.ServerResponse", InFlightRequests.class.getClassLoader());

	private final ServiceBalancers balancers;

	private final ObservationRegistry observations;

	private final Map<Key, Attempt> attempts = new ConcurrentHashMap<>();

	private final ReferenceQueue<Object> abandoned = new ReferenceQueue<>();

	InFlightRequests(ServiceBalancers balancers, ObservationRegistry observations) {
		this.balancers = balancers;
		this.observations = observations;
	}

	@Override
	public void onStart(Request<Object> request) {
		for (Reference<?> key = this.abandoned.poll(); key != null; key = this.abandoned.poll()) {
			Attempt attempt = this.attempts.remove(key);
			if (attempt != null) {
				// Neither the time nor the cause of its end is known.
				attempt.end(Outcome.UNKNOWN);
			}
		}
	}

	@Override
	public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {
		if (response.getServer() != null) {
			ServiceInstance instance = this.balancers.unwrap(response.getServer());
			RequestData data = ServiceBalancers.data(request);
			Attempt attempt = Attempt.of(data);
			if (data != null && data.getHeaders() != null) {
				HttpHeaders headers = data.getHeaders();
				attempt.sends(headers.containsHeader(HttpHeaders.TRANSFER_ENCODING) ? -1
						: Math.max(0, headers.getContentLength()));
			}
			Call call = this.balancers.begin(instance, routing(attempt, data, instance), false);
			attempt.result.sent(instance, this.balancers::finished);
			attempt.begin(instance, call, this.observations);
			end(this.attempts.put(new Key(request, this.abandoned), attempt));
		}
	}

	/**
	 * Recognizes a sticky session by the value of its cookie, whose name is configurable.
	 */
	private static Routing routing(Attempt attempt, @Nullable RequestData request, ServiceInstance instance) {
		if (attempt.repeated) {
			return Routing.REPEATED;
		}
		String id = instance.getInstanceId();
		if (id != null && request != null && request.getCookies() != null) {
			for (List<String> values : request.getCookies().values()) {
				if (values.contains(id)) {
					return Routing.STICKY;
				}
			}
		}
		return Routing.BALANCED;
	}

	@Override
	public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
		Attempt attempt = this.attempts.remove(new Key(completion.getLoadBalancerRequest(), null));
		if (attempt != null && completion.status() != CompletionContext.Status.DISCARD) {
			attempt.completed(status(completion.getClientResponse()), completion.getThrowable());
		}
		if (attempt != null && !attempt.hasAdapter()) {
			attempt.end(Outcome.UNKNOWN);
			attempt.result.report();
		}
		end(attempt);
	}

	/**
	 * Without Roster's failover, this is all that is known of an answer.
	 * @return 0 if the client does not tell it
	 */
	private static int status(@Nullable Object answer) {
		if (answer instanceof ResponseData data && data.getHttpStatus() != null) {
			return data.getHttpStatus().value();
		}
		return (WEB_MVC && answer instanceof ServerResponse ofGateway) ? ofGateway.statusCode().value() : 0;
	}

	private static void end(@Nullable Attempt attempt) {
		if (attempt != null) {
			attempt.close();
		}
	}

	/**
	 * A request as itself: requests with equal content are {@code equals}.
	 */
	private static final class Key extends WeakReference<Object> {

		private final int hash;

		Key(Object request, @Nullable ReferenceQueue<Object> queue) {
			super(request, queue);
			this.hash = System.identityHashCode(request);
		}

		@Override
		public boolean equals(@Nullable Object other) {
			return this == other || (other instanceof Key key && get() != null && key.refersTo(get()));
		}

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

}
