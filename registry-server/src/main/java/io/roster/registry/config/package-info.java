/**
 * The configuration of applications over HTTP: values where spring-cloud-zookeeper-config
 * reads them, and below Roster's own records who has written each one and what stood
 * there before.
 * <p>
 * <b>A {@code PUT} changes a property of an application.</b>
 * <ol>
 * <li>{@code ConfigController} checks the name with {@code PropertyKey}, the condition
 * with {@code Precondition}, and the value with {@code ValueRules}.</li>
 * <li>{@code ConfigWriter} waits until {@code ConfigTree} has all earlier changes.</li>
 * <li>One {@code Transaction} writes the value, a {@code ConfigRecord} with the new
 * version, and a record of the {@code ChangeLog}. If somebody else has changed the
 * property since the second step, {@code ConfigWriter} begins again.</li>
 * <li>Each instance reads the value, and reports what it does with it.
 * {@code ConfigViews} shows these {@code Reports} beside the value.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.config;

import org.jspecify.annotations.NullMarked;
