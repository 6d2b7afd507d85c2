package com.example.billing;

import java.time.Duration;

import io.roster.locks.client.HeldLock;
import io.roster.locks.spring.CurrentLock;
import io.roster.locks.spring.LeaderElections;
import org.junit.jupiter.api.Test;
import org.mockito.MockedStatic;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.ActiveProfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.when;

@SpringBootTest
@ActiveProfiles("test")
class WithoutRosterTests {

	@Test
	void paysWithoutALock(@Autowired Payments payments) {
		HeldLock lock = mock(HeldLock.class);
		when(lock.fencingToken()).thenReturn(7L);
		try (MockedStatic<CurrentLock> current = mockStatic(CurrentLock.class)) {
			current.when(CurrentLock::get).thenReturn(lock);
			payments.pay(3);
		}
		assertThat(payments.tokens(3)).containsOnly(7L);
	}

	@Test
	void exportsWithoutAClaim(@Autowired DailyExport export) {
		await().atMost(Duration.ofSeconds(60)).until(export::hasRun);
	}

	@Test
	void takesPartInNoElection(@Autowired ApplicationContext context) {
		assertThat(context.getBeanNamesForType(LeaderElections.class)).isEmpty();
	}

	@Test
	void findsTheListedInstance(@Autowired DiscoveryClient discovery) {
		assertThat(discovery.getInstances("bikes")).extracting(ServiceInstance::getPort).containsExactly(8081);
	}

}
