/**
 * Shows services of other registry-servers here: for teams that have a registry each, and
 * as the reserve from another data centre. Begin with {@code ImportedServices}.
 * <p>
 * <b>An instance of another centre becomes the reserve.</b>
 * <ol>
 * <li>Each replica follows the other registry, by a {@code StreamedRegistry}.</li>
 * <li>In {@code ImportedRegistry}, one replica writes the service to the
 * {@code ReserveStore}. Callers with {@code ReserveLookup} read it there.</li>
 * <li>While the service has nothing at home, {@code ImportedInstances} also registers the
 * reserve under its name, for all other callers.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.instances.imports;

import org.jspecify.annotations.NullMarked;
