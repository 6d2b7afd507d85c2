package io.roster.config.spring;

import java.util.Objects;

import io.roster.config.spring.values.ImportedValues;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * {@link ConfigDataResource} for a znode that is imported with
 * {@code spring.config.import}. The children of the znode are the properties.
 */
final class ZnodeConfigResource extends ConfigDataResource {

	final String path;

	final @Nullable String profile;

	final @Nullable String address;

	final boolean optional;

	final boolean isWrittenOut;

	/**
	 * Creates a resource for a znode.
	 * @param path the path of the znode
	 * @param profile the profile to which the znode applies, or {@code null} for all
	 * profiles
	 * @param address the {@code host:port} in the import, or {@code null} if it has none
	 * @param optional whether the application may start without the znode
	 * @param isWrittenOut whether the import names the path, unlike a plain
	 * {@code zookeeper:}
	 */
	ZnodeConfigResource(String path, @Nullable String profile, @Nullable String address, boolean optional,
			boolean isWrittenOut) {
		super(optional);
		this.path = path;
		this.profile = profile;
		this.address = address;
		this.optional = optional;
		this.isWrittenOut = isWrittenOut;
	}

	String context() {
		return ImportedValues.toContextPath(this.path);
	}

	/**
	 * Returns whether both Spring Cloud ZooKeeper and its configuration support are
	 * enabled, which is the default.
	 */
	static boolean isEnabled(Binder binder) {
		return isZooKeeperEnabled(binder)
				&& binder.bind("spring.cloud.zookeeper.config.enabled", Boolean.class).orElseGet(() -> true);
	}

	static boolean isZooKeeperEnabled(Binder binder) {
		return binder.bind("spring.cloud.zookeeper.enabled", Boolean.class).orElseGet(() -> true);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ZnodeConfigResource that && this.path.equals(that.path)
				&& Objects.equals(this.profile, that.profile) && Objects.equals(this.address, that.address);
	}

	@Override
	public int hashCode() {
		return this.path.hashCode();
	}

	@Override
	public String toString() {
		return "znode " + this.path;
	}

}
