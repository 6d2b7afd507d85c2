package io.roster.registry.instances.model;

import java.time.Instant;

import io.roster.coordination.Node;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceData;
import io.roster.discovery.InstanceFormat;
import io.roster.discovery.InstanceParser;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class InstanceViewTests {

	private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

	/** Also if its {@code instance-id} and its address stay the same. */
	@Test
	void anApplicationHasAnotherRegistrationAfterARestartAndTheSameAfterALostSession() {
		String first = InstanceView.registrationOf(instance(1, "bike-1", START));
		assertThat(InstanceView.registrationOf(instance(2, "bike-1", START))).isEqualTo(first);
		assertThat(InstanceView.registrationOf(instance(3, "bike-1", START.plusSeconds(60)))).isNotEqualTo(first);
	}

	/** Replicas that share an {@code instance-id} may start in the same millisecond. */
	@Test
	void applicationsAtTwoAddressesHaveTwoRegistrations() {
		assertThat(InstanceView.registrationOf(instance(1, "bike-1", START)))
			.isNotEqualTo(InstanceView.registrationOf(instance(2, "bike-1", START, "10.0.0.2")));
	}

	@Test
	void anInstanceWithoutASessionOfItsOwnHasTheRegistrationOfItsZnode() {
		assertThat(InstanceView.registrationOf(instance(7, RegistrationKey.newRegistrationId(), START))).isEqualTo("7");
	}

	private static Instance instance(long czxid, String registrationId, Instant registeredAt) {
		return instance(czxid, registrationId, registeredAt, "10.0.0.1");
	}

	private static Instance instance(long czxid, String registrationId, Instant registeredAt, String address) {
		byte[] data = InstanceFormat.write("bikesvc", registrationId, registeredAt, InstanceData.at(address, 8790));
		Stat stat = new Stat(czxid, czxid, 0, 0, 0, 0, 0, 1, data.length, 0, czxid);
		Node node = new Node("/servers/bikesvc%010d".formatted(czxid), czxid, stat, data);
		return new InstanceParser("/servers", null).parse(node).orElseThrow();
	}

}
