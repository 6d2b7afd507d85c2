package io.roster.discovery.directory;

import java.util.List;

import io.roster.coordination.Node;
import io.roster.discovery.Instance;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.Revision;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The lists of all services at one moment; immutable. It knows neither where instances
 * are read from nor who follows them.
 * <p>
 * What the directory has is <em>loaded</em>, from the ensemble or from the snapshot file:
 * the instances of a service, or of a service that nobody has asked for, its name alone.
 *
 * @param loaded whether there are lists at all
 * @param namesLoaded whether the names of all services are loaded, so that a service that
 * is not here has no instances. Until the ensemble has been read, a directory that reads
 * on demand has only the services of the snapshot file
 * @param services the services that have instances, by name
 * @param revision the sum of the hashes of all instances, see {@link Revision}
 */
record ServiceIndex(boolean loaded, boolean namesLoaded, PSortedMap<String, Service> services, long revision) {

	private static final Service NO_INSTANCES = new Service(TreePMap.<String, InstanceVersion>empty(), 0, true);

	static ServiceIndex notLoaded() {
		return new ServiceIndex(false, false, TreePMap.<String, Service>empty(), 0);
	}

	ServiceIndex asLoaded(boolean namesLoaded) {
		return new ServiceIndex(true, namesLoaded, this.services, this.revision);
	}

	/** Whether the instances of a service are loaded, and not only its name. */
	boolean isLoaded(String name) {
		Service service = this.services.get(name);
		return this.loaded && ((service != null) ? service.loaded : this.namesLoaded);
	}

	/** Whether readers can see a difference. */
	boolean differsFrom(ServiceIndex other) {
		return this.loaded != other.loaded || this.namesLoaded != other.namesLoaded || this.services != other.services;
	}

	Service service(String name) {
		return this.services.getOrDefault(name, NO_INSTANCES);
	}

	String revisionText() {
		return this.loaded ? Revision.text(this.revision) : Revision.UNLOADED;
	}

	String revisionText(String name) {
		return isLoaded(name) ? Revision.text(service(name).revision) : Revision.UNLOADED;
	}

	ServiceIndex with(InstanceVersion instance) {
		return replaced(instance.service(), service(instance.service()).with(instance));
	}

	ServiceIndex without(InstanceVersion instance) {
		return replaced(instance.service(), service(instance.service()).without(instance));
	}

	/** With a service of which only the name is loaded. */
	ServiceIndex withName(String name) {
		return replaced(name, Service.named(name));
	}

	ServiceIndex withoutName(String name) {
		return replaced(name, NO_INSTANCES);
	}

	private ServiceIndex replaced(String name, Service service) {
		long total = this.revision - service(name).revision + service.revision;
		boolean gone = service.loaded && service.size() == 0;
		return new ServiceIndex(this.loaded, this.namesLoaded,
				gone ? this.services.minus(name) : this.services.plus(name, service), total);
	}

	/**
	 * The instances of one service; immutable. A change shares all but a path of the tree
	 * with the state before; the list that readers want is made when the first one asks.
	 */
	static final class Service {

		private final PSortedMap<String, InstanceVersion> byKey;

		private final long revision;

		private final boolean loaded;

		private volatile @Nullable List<Instance> instances;

		private Service(PSortedMap<String, InstanceVersion> byKey, long revision, boolean loaded) {
			this.byKey = byKey;
			this.revision = revision;
			this.loaded = loaded;
		}

		/** A service of which only the name is loaded. */
		private static Service named(String name) {
			long revision = InstanceVersion.revision(new Node(name, Node.UNKNOWN, null, null));
			return new Service(TreePMap.<String, InstanceVersion>empty(), revision, false);
		}

		/** Whether its instances are loaded. */
		boolean loaded() {
			return this.loaded;
		}

		int size() {
			return this.byKey.size();
		}

		PSortedMap<String, InstanceVersion> byKey() {
			return this.byKey;
		}

		/** Two readers may both make the list: the two are equal. */
		List<Instance> instances() {
			List<Instance> made = this.instances;
			if (made == null) {
				made = this.byKey.values().stream().map(InstanceVersion::instance).toList();
				this.instances = made;
			}
			return made;
		}

		private Service with(InstanceVersion instance) {
			InstanceVersion before = this.byKey.get(instance.key());
			long others = this.revision - ((before != null) ? before.revision() : 0);
			return new Service(this.byKey.plus(instance.key(), instance), others + instance.revision(), true);
		}

		private Service without(InstanceVersion instance) {
			return new Service(this.byKey.minus(instance.key()), this.revision - instance.revision(), true);
		}

	}

}
