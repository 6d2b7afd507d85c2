/**
 * The registry server: shows the registered instances and the ensemble. This package
 * starts the server. Its features are in {@code instances}, {@code compat},
 * {@code ensemble}, {@code access}, {@code config} and {@code console}, and their common
 * code is in {@code shared}. Begin with {@code RegistryServerApplication}.
 */
@NullMarked
package io.roster.registry;

import org.jspecify.annotations.NullMarked;
