/**
 * Checks an application that also has Nacos's starter for settings that Roster does not
 * follow. The package only reads properties, and uses no class of Nacos. Begin with
 * {@code NacosChecksAutoConfiguration}. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.nacos;

import org.jspecify.annotations.NullMarked;
