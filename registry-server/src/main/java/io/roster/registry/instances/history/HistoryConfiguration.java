package io.roster.registry.instances.history;

import java.util.List;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.discovery.InstanceParser;
import io.roster.discovery.directory.Directory;
import io.roster.registry.instances.registration.ClientStates;
import io.roster.registry.instances.status.InstanceFaults;
import io.roster.registry.shared.ZnodeRoots;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Configuration for the {@link InstanceHistory} of this replica.
 */
@Configuration(proxyBeanMethods = false)
class HistoryConfiguration {

	/**
	 * Creates the history from the mirror of Roster's own instance layout and, if that
	 * bean exists, the mirror of Curator's layout.
	 */
	@Bean
	InstanceHistory history(HistoryProperties properties, Coordination coordination, ZnodeRoots roots,
			ClientStates states, Directory directory, InstanceFaults faults,
			@Qualifier("rosterDiscoveryMirror") Mirror servers,
			@Qualifier("rosterCuratorMirror") ObjectProvider<Mirror> services) {
		List<Mirror> mirrors = Stream.concat(Stream.of(servers), services.stream()).toList();
		String servicesRoot = (mirrors.size() > 1) ? roots.services() : null;
		InstanceParser parser = new InstanceParser(roots.instances(), servicesRoot);
		return new InstanceHistory(properties, coordination, new InstanceEvents(parser, states::isRecorded),
				new EventReasons(directory, faults)::of, mirrors);
	}

}
