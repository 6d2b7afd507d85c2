package io.roster.lockservice;

import io.roster.lockservice.direct.DirectCalls;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;

import static org.assertj.core.api.Assertions.assertThat;

/** The contract, with one HTTP request for each call. */
@Order(1)
class ContractOverHttpTest extends RemoteContract {

	private static final Transport http = Transport.http();

	ContractOverHttpTest(SharedReplicas shared) {
		super(shared, http);
	}

	@AfterAll
	static void someCallsWereDirect(SharedReplicas shared) {
		long direct = shared.ofTheContract()
			.stream()
			.mapToLong((replica) -> replica.bean(DirectCalls.class).served())
			.sum();
		assertThat(direct).as("direct calls").isPositive();
	}

}
