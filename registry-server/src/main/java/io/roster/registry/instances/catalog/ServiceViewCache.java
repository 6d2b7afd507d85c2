package io.roster.registry.instances.catalog;

import java.util.List;
import java.util.Optional;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceStatus;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.directory.ServiceList;
import io.roster.registry.instances.model.InstanceView;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.RawValue;

import org.springframework.stereotype.Component;

/**
 * Creates the API views of services, and caches each list of instances as serialized
 * JSON. With a thousand instances, serialization is nearly all the work of a response.
 */
@Component
class ServiceViewCache {

	private final JsonMapper json;

	private final Directory directory;

	private final ServiceCache<Instances> serializedInstances;

	/** The lists for viewers. Empty for a list without secrets, which all roles share. */
	private final ServiceCache<Optional<Instances>> maskedInstances;

	/**
	 * The number of instances of each service that are up and not suspect. A suspect
	 * instance is still listed although its znode is gone.
	 */
	private final ServiceCache<Long> upCounts;

	/**
	 * Creates the caches, which subscribe to the directory to evict outdated entries.
	 */
	ServiceViewCache(JsonMapper json, Directory directory) {
		this.json = json;
		this.directory = directory;
		this.serializedInstances = new ServiceCache<>(directory, (all) -> serialize(all, MetadataAccess.REAL));
		this.maskedInstances = new ServiceCache<>(directory, this::serializeIfMasked);
		this.upCounts = new ServiceCache<>(directory,
				(all) -> all.stream().filter((each) -> each.status() == InstanceStatus.UP && !each.suspect()).count());
	}

	CatalogView toView(ServiceCatalog catalog) {
		return new CatalogView(catalog.revision(), catalog.stale(), catalog.age().toMillis(),
				catalog.services().stream().map(this::toCatalogEntry).toList());
	}

	private CatalogView.Entry toCatalogEntry(ServiceCatalog.Entry service) {
		ServiceList list = this.directory.instances(service.name());
		return new CatalogView.Entry(service.name(), service.instances(), this.upCounts.get(list).intValue());
	}

	ServiceView toView(ServiceList list, MetadataAccess access) {
		Optional<Instances> masked = (access == MetadataAccess.MASKED) ? this.maskedInstances.get(list)
				: Optional.empty();
		Instances instances = masked.orElseGet(() -> this.serializedInstances.get(list));
		return new ServiceView(list.revision(), list.stale(), list.age().toMillis(), list.name(), instances);
	}

	/**
	 * Returns the length of the view's JSON in bytes, without serializing the instances
	 * again.
	 */
	int contentLength(ServiceView view) {
		ServiceView empty = new ServiceView(view.revision(), view.stale(), view.ageMs(), view.name(), Instances.NONE);
		return this.json.writeValueAsBytes(empty).length - Instances.NONE.length + view.instances().length;
	}

	private Optional<Instances> serializeIfMasked(List<Instance> instances) {
		if (instances.stream().map(Instance::metadata).noneMatch(MetadataAccess.MASKED::masks)) {
			return Optional.empty();
		}
		return Optional.of(serialize(instances, MetadataAccess.MASKED));
	}

	/** Writes a single line, because server-sent events use the same text. */
	private Instances serialize(List<Instance> instances, MetadataAccess access) {
		return new Instances(
				new SerializedString(this.json.writer()
					.without(SerializationFeature.INDENT_OUTPUT)
					.writeValueAsString(instances.stream().map((each) -> InstanceView.of(each, access)).toList())),
				access);
	}

	/**
	 * The API representation of a service and its instances.
	 *
	 * @param revision identifies the content of the list
	 * @param stale whether the list may be outdated because ZooKeeper is unreachable
	 * @param ageMs the time since the last contact with ZooKeeper, in milliseconds
	 * @param name the name of the service
	 * @param instances the instances, ordered by id
	 */
	@Schema(example = """
			{"revision":"12379813738877118345","stale":false,"ageMs":12,"name":"bikesvc","instances":[{"id":"bikesvc0000000010","name":"bikesvc","sequence":10,"path":"/servers/bikesvc0000000010","address":"127.0.0.1",
			"port":8790,"secure":false,"status":"UP","metadata":{"zone":"a"},"registeredAt":"2026-01-01T12:00:00Z",
			"layout":"sequential","suspect":false,"registeredBy":"zookeeper",
			"registration":"5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11@127.0.0.1:8790@1767268800000"}]}""")
	record ServiceView(String revision, boolean stale, long ageMs, String name,
			@Schema(implementation = InstanceView[].class) Instances instances) {

	}

	/**
	 * A list of instances that is already serialized as JSON, and is copied into each
	 * response as bytes.
	 */
	static final class Instances extends RawValue {

		static final Instances NONE = new Instances(new SerializedString("[]"), MetadataAccess.REAL);

		/**
		 * The length of the JSON in UTF-8 bytes.
		 */
		private final int length;

		/** {@code MASKED} only if the list contains a mask. */
		final MetadataAccess access;

		Instances(SerializedString json, MetadataAccess access) {
			super(json);
			this.access = access;
			this.length = json.asUnquotedUTF8().length;
		}

	}

}
