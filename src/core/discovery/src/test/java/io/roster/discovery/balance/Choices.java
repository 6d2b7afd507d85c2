package io.roster.discovery.balance;

import java.util.List;
import java.util.Optional;

/** Chooses for a request that has one attempt and no other place to go. */
final class Choices {

	private Choices() {
	}

	static <T> Optional<T> next(LeastRequests<T> balancer, List<T> instances) {
		return next(balancer, instances, instances);
	}

	static <T> Optional<T> next(LeastRequests<T> balancer, List<T> instances, List<T> preferred) {
		return balancer.choose(instances, preferred, new Attempts(1, false), null);
	}

}
