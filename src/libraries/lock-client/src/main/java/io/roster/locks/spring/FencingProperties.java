package io.roster.locks.spring;

import io.roster.locks.spring.withlock.method.LockedMethod;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for fenced {@link WithLock} methods. They are read from the
 * environment, because the methods are parsed before properties are bound.
 *
 * @param table the table in which fenced methods check their tokens, with its schema if
 * that is not the default schema of the connection
 */
@ConfigurationProperties("roster.locks.fencing")
record FencingProperties(@DefaultValue(LockedMethod.DEFAULT_FENCING_TABLE) String table) {
}
