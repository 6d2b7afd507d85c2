package io.roster.lockcontract;

import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;

import io.roster.locks.spring.LeaderElections;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;

/** An application that takes part in an election, and works while it is the leader. */
record Candidate(ConfigurableApplicationContext application, Lifecycle election,
		BooleanSupplier isLeader) implements Contender {

	static Contender ofRoster(Settings settings) {
		ConfigurableApplicationContext application = Application.start(settings, List.of(),
				"roster.locks.leader-election.locks=" + settings.lock(),
				"roster.locks.leader-election.ttl=" + Settings.TTL);
		LeaderElections elections = application.getBean(LeaderElections.class);
		return new Candidate(application, elections, () -> elections.isLeader(settings.lock()));
	}

	static Contender ofHttpRegistry(Settings settings) {
		return ofInitiator(Application.start(settings, List.of(Initiator.class)));
	}

	static Contender ofZooKeeperRegistry(Settings settings) {
		return ofInitiator(Application.start(settings, List.of(Initiator.class, Application.WithZooKeeper.class)));
	}

	private static Contender ofInitiator(ConfigurableApplicationContext application) {
		LockRegistryLeaderInitiator initiator = application.getBean(LockRegistryLeaderInitiator.class);
		return new Candidate(application, initiator, initiator.getContext()::isLeader);
	}

	@Override
	public boolean isWorking() {
		return this.isLeader.getAsBoolean();
	}

	@Override
	public void finish() {
		this.election.stop();
	}

	@Override
	public void cancel() {
		this.election.stop();
	}

	@Override
	public void stop() {
		this.application.close();
	}

	static class Initiator {

		@Bean
		LockRegistryLeaderInitiator initiator(LockRegistry<?> registry, Settings settings) {
			return new LockRegistryLeaderInitiator(registry,
					new DefaultCandidate(UUID.randomUUID().toString(), settings.lock()));
		}

	}

}
