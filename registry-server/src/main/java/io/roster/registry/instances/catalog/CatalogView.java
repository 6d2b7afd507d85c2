package io.roster.registry.instances.catalog;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * The API representation of all services.
 *
 * @param revision identifies the content of the whole directory
 * @param stale whether the catalog may be outdated because ZooKeeper is unreachable
 * @param ageMs the time since the last contact with ZooKeeper, in milliseconds
 * @param services the services that have instances, ordered by name
 */
@Schema(example = """
		{"revision":"12379813738877118345","stale":false,"ageMs":12,"services":[{"name":"bikesvc","instances":2,"up":2}]}""")
record CatalogView(String revision, boolean stale, long ageMs, List<Entry> services) {

	/**
	 * A service in the catalog.
	 *
	 * @param name the name of the service
	 * @param instances the total number of instances
	 * @param up the number of instances with the status {@code UP}, except those whose
	 * znodes are gone
	 */
	record Entry(String name, int instances, int up) {
	}

}
