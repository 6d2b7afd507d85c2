package io.roster.registry.instances.catalog;

import java.util.List;

import io.swagger.v3.oas.annotations.media.Schema;

/**
 * All services as the API shows them.
 *
 * @param revision names the content of the whole directory
 * @param stale whether it may be behind, because the ensemble is away
 * @param ageMs how long ago the ensemble was last heard of, in milliseconds
 * @param services the services that have instances, ordered by name
 */
@Schema(example = """
		{"revision":"12379813738877118345","stale":false,"ageMs":12,"services":[{"name":"bikesvc","instances":2,"up":2}]}""")
record CatalogView(String revision, boolean stale, long ageMs, List<Entry> services) {

	/**
	 * One service.
	 *
	 * @param name its name
	 * @param instances how many instances it has
	 * @param up how many of them get requests
	 */
	record Entry(String name, int instances, int up) {
	}

}
