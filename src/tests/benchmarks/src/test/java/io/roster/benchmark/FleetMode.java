package io.roster.benchmark;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorOptions;
import io.roster.discovery.Layout;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.DirectoryOptions;
import io.roster.discovery.registration.Registrar;
import org.apache.curator.framework.CuratorFramework;

/**
 * What the applications of a fleet follow, and where instances are registered.
 */
enum FleetMode {

	/** An application reads every instance. */
	READ_ALL,

	/**
	 * An application reads the services that it calls, and ZooKeeper sends it every
	 * change.
	 */
	READ_CALLED,

	/** ZooKeeper sends an application only the changes of the services that it calls. */
	BY_SERVICE;

	private static final int INSTANCES = 2;

	private static String root(Layout layout) {
		return (layout == Layout.CURATOR) ? "/services" : "/servers";
	}

	/** Follows both layouts, as the starter does. */
	Directory follow(Coordination application) {
		return Directory.over(mirror(application, Layout.SEQUENTIAL),
				DirectoryOptions.defaults().withCurator(mirror(application, Layout.CURATOR)));
	}

	private Mirror mirror(Coordination application, Layout layout) {
		return application.mirror(root(layout), (this == READ_ALL) ? MirrorOptions.withData() : layout.onDemand());
	}

	Registrar registrar(Coordination provider) {
		return (this == BY_SERVICE) ? Registrar.byService(own(provider, Layout.CURATOR))
				: Registrar.over(own(provider, Layout.SEQUENTIAL));
	}

	private static Mirror own(Coordination provider, Layout layout) {
		return provider.mirror(root(layout), MirrorOptions.ownNodes());
	}

	/** Creates the instances that stay. */
	void fill(CuratorFramework client) throws Exception {
		for (int i = 0; i < FleetApplications.SERVICES; i++) {
			String service = FleetApplications.service(i);
			String root = (this == BY_SERVICE) ? root(Layout.CURATOR) + "/" + service : root(Layout.SEQUENTIAL);
			client.create().orSetData().creatingParentsIfNeeded().forPath(root);
			Fixtures.fill(client, root, service, i * INSTANCES, (i + 1) * INSTANCES);
		}
	}

}
