/**
 * The registry server: shows the registered instances and the ensemble. This package
 * starts the server. Services are in {@code catalog} and {@code instance}, the ensemble
 * is in {@code ensemble}. Begin with {@code RegistryServerApplication}.
 */
@NullMarked
package io.roster.registry;

import org.jspecify.annotations.NullMarked;
