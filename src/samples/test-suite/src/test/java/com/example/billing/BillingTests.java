package com.example.billing;

import java.time.Duration;

import io.roster.locks.spring.LeaderElections;
import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestServices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** The subclasses run these tests in other application contexts, on the same database. */
@SpringBootTest
@EmbeddedRoster
class BillingTests {

	@Autowired
	private TestServices services;

	@Autowired
	private DiscoveryClient discovery;

	@Test
	@ResourceLock("invoice-42")
	void paysWithARisingToken(@Autowired Payments payments) {
		payments.pay(42);
		assertThat(payments.tokens(42)).isNotEmpty().isSorted().doesNotHaveDuplicates();
	}

	@Test
	void leads(@Autowired LeaderElections elections) {
		await().atMost(Duration.ofSeconds(60)).until(() -> elections.isLeader("billing"));
	}

	@Test
	void exports(@Autowired DailyExport export) {
		await().atMost(Duration.ofSeconds(60)).until(export::hasRun);
	}

	@ParameterizedTest
	@ValueSource(ints = { 9001, 9002 })
	void findsOnlyTheStubsOfThisTest(int port) {
		this.services.register("bikes", port);
		this.services.register("bikes", 9000);
		assertThat(this.discovery.getInstances("bikes")).extracting(ServiceInstance::getPort)
			.containsExactlyInAnyOrder(port, 9000);
	}

}
