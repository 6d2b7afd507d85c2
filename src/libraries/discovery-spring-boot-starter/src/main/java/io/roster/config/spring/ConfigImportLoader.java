package io.roster.config.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigData.Option;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;
import org.springframework.core.env.MapPropertySource;

/**
 * {@link ConfigDataLoader} that adds an empty property source for an import. The source
 * reserves the import's position in the environment until {@link ConfigImportReader}
 * replaces it.
 */
final class ConfigImportLoader implements ConfigDataLoader<ZnodeConfigResource> {

	/**
	 * Returns a {@link PendingImport} without contacting ZooKeeper. The data cannot
	 * import further locations or activate profiles, and is profile-specific if the
	 * resource has a profile.
	 */
	@Override
	public ConfigData load(ConfigDataLoaderContext context, ZnodeConfigResource resource) {
		List<Option> options = new ArrayList<>(List.of(Option.IGNORE_IMPORTS, Option.IGNORE_PROFILES));
		if (resource.profile != null) {
			options.add(Option.PROFILE_SPECIFIC);
		}
		return new ConfigData(List.of(new PendingImport(resource)), options.toArray(Option[]::new));
	}

	/**
	 * An empty property source for an import that has not been read yet.
	 */
	static final class PendingImport extends MapPropertySource {

		final ZnodeConfigResource resource;

		PendingImport(ZnodeConfigResource resource) {
			super(resource.path, Map.of());
			this.resource = resource;
		}

	}

}
