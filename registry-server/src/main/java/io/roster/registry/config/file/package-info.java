/**
 * Reads YAML and properties files with the loaders of Spring Boot. This package does not
 * depend on ZooKeeper. Begin with {@code ConfigFile}.
 */
@NullMarked
package io.roster.registry.config.file;

import org.jspecify.annotations.NullMarked;
