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
 * An immutable snapshot of the instance lists of all services, independent of their
 * source and of any listeners.
 * <p>
 * Data is <em>loaded</em> once it has been read from the ensemble or from the snapshot
 * file. For a service that has not been requested, only the name is loaded.
 *
 * @param loaded whether any data has been loaded
 * @param namesLoaded whether the names of all services are loaded, so that an absent
 * service is known to have no instances. Until the ensemble has been read, a directory
 * that reads on demand only contains the services from the snapshot file
 * @param services the services that have instances, by name
 * @param revision the sum of the hashes of all instances, see {@link Revision}
 */
record ServiceIndex(boolean loaded, boolean namesLoaded, PSortedMap<String, Service> services, long revision) {

	private static final Service NO_INSTANCES = new Service(TreePMap.<String, InstanceVersion>empty(), 0, true);

	static ServiceIndex notLoaded() {
		return new ServiceIndex(false, false, TreePMap.<String, Service>empty(), 0);
	}

	/**
	 * Returns a copy that is marked as loaded, with the same services and revision.
	 * @param namesLoaded whether absent services are known to have no instances
	 */
	ServiceIndex asLoaded(boolean namesLoaded) {
		return new ServiceIndex(true, namesLoaded, this.services, this.revision);
	}

	/**
	 * Returns whether the instances of a service are loaded, rather than only its name.
	 * An absent service counts as loaded once all names are loaded.
	 */
	boolean isLoaded(String name) {
		if (!this.loaded) {
			return false;
		}
		Service service = this.services.get(name);
		return (service != null) ? service.loaded : this.namesLoaded;
	}

	/**
	 * Returns whether readers may observe a difference between the two indexes. The
	 * service maps are compared by identity.
	 */
	@SuppressWarnings("ReferenceEquality") // a changed map is a new one
	boolean differsFrom(ServiceIndex other) {
		return this.loaded != other.loaded || this.namesLoaded != other.namesLoaded || this.services != other.services;
	}

	/**
	 * Returns the service with the given name, or an empty service if it is absent.
	 */
	Service service(String name) {
		return this.services.getOrDefault(name, NO_INSTANCES);
	}

	/**
	 * Returns the revision of the whole index, or {@link Revision#UNLOADED} if the index
	 * is not loaded.
	 */
	String revisionText() {
		return this.loaded ? Revision.text(this.revision) : Revision.UNLOADED;
	}

	/**
	 * Returns the revision of a service, or {@link Revision#UNLOADED} if its instances
	 * are not loaded.
	 */
	String revisionText(String name) {
		return isLoaded(name) ? Revision.text(service(name).revision) : Revision.UNLOADED;
	}

	/**
	 * Returns a copy in which the instance is added to its service or replaces the one
	 * with the same key, with adjusted revisions.
	 */
	ServiceIndex with(InstanceVersion instance) {
		return withService(instance.service(), service(instance.service()).with(instance));
	}

	/**
	 * Returns a copy without the instance, with adjusted revisions. A service that
	 * becomes empty is removed. The argument must be the version that this index stores,
	 * because its revision is subtracted without a check.
	 */
	ServiceIndex without(InstanceVersion instance) {
		return withService(instance.service(), service(instance.service()).without(instance));
	}

	/**
	 * Returns a copy with an entry for a service of which only the name is loaded.
	 * Replaces any existing entry, and adjusts the revision.
	 */
	ServiceIndex withName(String name) {
		return withService(name, Service.nameOnly(name));
	}

	/**
	 * Returns a copy without the given service, even if it has instances, with an
	 * adjusted revision.
	 */
	ServiceIndex withoutName(String name) {
		return withService(name, NO_INSTANCES);
	}

	private ServiceIndex withService(String name, Service service) {
		long total = this.revision - service(name).revision + service.revision;
		if (service.loaded && service.size() == 0) {
			return new ServiceIndex(this.loaded, this.namesLoaded, this.services.minus(name), total);
		}
		return new ServiceIndex(this.loaded, this.namesLoaded, this.services.plus(name, service), total);
	}

	/**
	 * The instances of one service. Immutable. The instances are stored in a persistent
	 * tree, so a change only copies one path of the tree. The list for readers is built
	 * lazily.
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

		private static Service nameOnly(String name) {
			long revision = InstanceVersion.revision(new Node(name, Node.UNKNOWN, null, null));
			return new Service(TreePMap.<String, InstanceVersion>empty(), revision, false);
		}

		/**
		 * Returns whether the instances of the service are loaded.
		 */
		boolean loaded() {
			return this.loaded;
		}

		int size() {
			return this.byKey.size();
		}

		PSortedMap<String, InstanceVersion> byKey() {
			return this.byKey;
		}

		/**
		 * Returns the instances in key order, building and caching the list on first use.
		 * Concurrent readers may each build the list, which is harmless because the
		 * results are equal.
		 */
		List<Instance> instances() {
			List<Instance> result = this.instances;
			if (result == null) {
				result = this.byKey.values().stream().map(InstanceVersion::instance).toList();
				this.instances = result;
			}
			return result;
		}

		private Service with(InstanceVersion instance) {
			InstanceVersion before = this.byKey.get(instance.key());
			long previousRevision = (before != null) ? before.revision() : 0;
			long revisionOfOthers = this.revision - previousRevision;
			return new Service(this.byKey.plus(instance.key(), instance), revisionOfOthers + instance.revision(), true);
		}

		/**
		 * The argument must be the stored version: nothing is checked, so an absent or
		 * different version would corrupt the revision.
		 */
		private Service without(InstanceVersion instance) {
			return new Service(this.byKey.minus(instance.key()), this.revision - instance.revision(), true);
		}

	}

}
