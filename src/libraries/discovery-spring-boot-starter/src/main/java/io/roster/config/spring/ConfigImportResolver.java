package io.roster.config.spring;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.Profiles;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.cloud.zookeeper.config.ZookeeperConfigDataLocationResolver;
import org.springframework.cloud.zookeeper.config.ZookeeperConfigProperties;
import org.springframework.cloud.zookeeper.config.ZookeeperPropertySources;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.util.ClassUtils;
import org.springframework.util.CollectionUtils;
import org.springframework.util.StringUtils;
import org.springframework.web.util.UriComponents;

/**
 * Resolves {@code spring.config.import=zookeeper:} to znodes. Follows the rules of Spring
 * Cloud ZooKeeper's resolver, and takes precedence over it. Profile-specific files are
 * not loaded at this point, so {@link ConfigImportReader} makes the final decision on
 * whether the import is enabled.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ConfigImportResolver implements ConfigDataLocationResolver<ZnodeConfigResource> {

	private static final boolean AVAILABLE = ClassUtils.isPresent(
			"org.springframework.cloud.zookeeper.config.ZookeeperConfigDataLocationResolver",
			ConfigImportResolver.class.getClassLoader());

	private final DeferredLogFactory logs;

	ConfigImportResolver(DeferredLogFactory logs) {
		this.logs = logs;
	}

	@Override
	public boolean isResolvable(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
		return AVAILABLE && location.hasPrefix("zookeeper:");
	}

	/**
	 * Returns an empty list, because all znodes are resolved once the profiles are known.
	 */
	@Override
	public List<ZnodeConfigResource> resolve(ConfigDataLocationResolverContext context, ConfigDataLocation location) {
		return List.of();
	}

	@Override
	public List<ZnodeConfigResource> resolveProfileSpecific(ConfigDataLocationResolverContext context,
			ConfigDataLocation location, Profiles profiles) {
		try {
			return new SpringCloudResolver(this.logs).resolveImports(context, location, profiles);
		}
		catch (IllegalArgumentException ex) {
			if (ZnodeConfigResource.isEnabled(context.getBinder())) {
				throw ex;
			}
			// The address of an unused import may be an unresolved placeholder.
			return List.of();
		}
	}

	/**
	 * Provides access to the rules of Spring Cloud's resolver. A separate class, so that
	 * the outer class loads without spring-cloud-zookeeper-config.
	 */
	private static final class SpringCloudResolver extends ZookeeperConfigDataLocationResolver {

		private final DeferredLogFactory logs;

		SpringCloudResolver(DeferredLogFactory logs) {
			super(logs);
			this.logs = logs;
		}

		/**
		 * Returns an import for each path in the location. If the location has no path,
		 * returns the default znodes for the application and its profiles.
		 */
		List<ZnodeConfigResource> resolveImports(ConfigDataLocationResolverContext context, ConfigDataLocation location,
				Profiles profiles) {
			UriComponents uri = parseLocation(location);
			ZookeeperConfigProperties properties = loadConfigProperties(context);
			List<ZookeeperPropertySources.Context> znodes;
			boolean isPlain = uri == null || CollectionUtils.isEmpty(uri.getPathSegments());
			if (isPlain) {
				ZookeeperPropertySources sources = new ZookeeperPropertySources(properties,
						this.logs.getLog(ConfigImportResolver.class));
				znodes = sources.generateAutomaticContexts(profiles.getAccepted(), false);
			}
			else {
				znodes = getCustomContexts(uri);
			}
			return znodes.stream()
				.map((znode) -> new ZnodeConfigResource(znode.getPath(), znode.getProfile(), address(uri),
						location.isOptional(), !isPlain))
				.toList();
		}

		private static @Nullable String address(@Nullable UriComponents uri) {
			if (uri == null || !StringUtils.hasText(uri.getHost())) {
				return null;
			}
			if (uri.getPort() < 0) {
				throw new IllegalArgumentException("spring.config.import=zookeeper:" + uri.getHost()
						+ " names no port: write zookeeper:" + uri.getHost() + ":2181");
			}
			return uri.getHost() + ":" + uri.getPort();
		}

	}

}
