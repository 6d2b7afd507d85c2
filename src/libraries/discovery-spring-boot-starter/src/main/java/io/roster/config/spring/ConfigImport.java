package io.roster.config.spring;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * One znode whose children are properties, as {@code spring.config.import} names it.
 */
final class ConfigImport extends ConfigDataResource {

	final String path;

	final @Nullable String profile;

	final @Nullable String address;

	final boolean optional;

	/**
	 * A znode to read.
	 * @param path its path
	 * @param profile the profile that it is for, {@code null} if it is for all
	 * @param address {@code host:port} where the import names one
	 * @param optional whether the application starts without it
	 */
	ConfigImport(String path, @Nullable String profile, @Nullable String address, boolean optional) {
		super(optional);
		this.path = path;
		this.profile = profile;
		this.address = address;
		this.optional = optional;
	}

	/** Returns whether the switches of Spring Cloud ZooKeeper allow imports. */
	static boolean isEnabled(Binder binder) {
		return binder.bind("spring.cloud.zookeeper.enabled", Boolean.class).orElseGet(() -> true)
				&& binder.bind("spring.cloud.zookeeper.config.enabled", Boolean.class).orElseGet(() -> true);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ConfigImport that && this.path.equals(that.path)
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
