/**
 * Imports services from other registry-servers, either to connect teams that each have
 * their own registry, or as a reserve from another data centre. Begin with
 * {@code ImportedServices}.
 * <p>
 * <b>An instance of another centre becomes the reserve.</b>
 * <ol>
 * <li>Each replica subscribes to the remote registry with a
 * {@code StreamedRegistry}.</li>
 * <li>In {@code ImportedRegistry}, one replica writes the instances of the service to the
 * {@code ReserveStore}. Callers that use {@code ReserveLookup} read them from there.</li>
 * <li>While the service has no usable local instance, {@code ImportedInstances} also
 * registers the reserve instances under the name of the service, for all other
 * callers.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.instances.imports;

import org.jspecify.annotations.NullMarked;
