package io.roster.registry.config;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Limits of the configuration that applications read from ZooKeeper.
 *
 * @param maxValueSize the maximum size of a value in UTF-8, up to 256KB
 * @param versions the number of versions that are kept of each value, including the
 * current one
 */
@ConfigurationProperties("roster.config")
record ConfigProperties(@DefaultValue("64KB") DataSize maxValueSize, @DefaultValue("20") int versions) {

	/**
	 * The upper bound for the size of a value. Two such values, with their names and
	 * other overhead, fit into one transaction.
	 */
	private static final DataSize VALUE_SIZE_LIMIT = DataSize.ofKilobytes(256);

	/**
	 * Checks that the maximum size is between one byte and 256 KB, and that at least one
	 * version is kept.
	 */
	ConfigProperties {
		Assert.isTrue(maxValueSize.toBytes() >= 1 && maxValueSize.compareTo(VALUE_SIZE_LIMIT) <= 0,
				"roster.config.max-value-size must be from 1B to " + VALUE_SIZE_LIMIT + ", but is " + maxValueSize);
		Assert.isTrue(versions >= 1, "roster.config.versions must be at least 1, but is " + versions);
	}

}
