/**
 * The HTTP API for the configuration of applications. Values are stored where
 * spring-cloud-zookeeper-config reads them. Their authors and earlier versions are stored
 * in Roster's own znodes.
 * <p>
 * <b>A {@code PUT} changes a property of an application.</b>
 * <ol>
 * <li>{@code ConfigController} validates the name with {@code PropertyKey}, the condition
 * with {@code Precondition}, and the value with {@code ValueRules}.</li>
 * <li>{@code ConfigWriter} waits until {@code ConfigTree} includes all earlier
 * changes.</li>
 * <li>A single {@code Transaction} writes the value, a {@code ConfigRecord} with the new
 * version, and an entry of the {@code ChangeLog}. If another writer has changed the
 * property since the second step, {@code ConfigWriter} retries.</li>
 * <li>Each instance reads the value, and reports whether it uses it. {@code ConfigViews}
 * shows these {@code Reports} together with the value.</li>
 * </ol>
 * <p>
 * Each answer is built from one {@code ConfigSnapshot}, so that it has no part of a step.
 * {@code ConfigBudget} limits the heap that the values and their records take.
 * <p>
 * The package {@code history} reads these records as steps, and reverses them.
 */
@NullMarked
package io.roster.registry.config;

import org.jspecify.annotations.NullMarked;
