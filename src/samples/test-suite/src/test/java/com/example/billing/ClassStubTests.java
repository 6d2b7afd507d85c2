package com.example.billing;

import io.roster.testing.EmbeddedRoster;
import io.roster.testing.TestServices;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
@EmbeddedRoster
class ClassStubTests {

	@BeforeAll
	static void registerStub(@Autowired TestServices services) {
		services.register("riders", 9100);
	}

	@ParameterizedTest
	@ValueSource(ints = { 9101, 9102 })
	void theStubOfTheClassStays(int port, @Autowired TestServices services, @Autowired DiscoveryClient discovery) {
		services.register("riders", port);
		assertThat(discovery.getInstances("riders")).extracting(ServiceInstance::getPort)
			.containsExactlyInAnyOrder(9100, port);
	}

}
