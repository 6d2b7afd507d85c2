/**
 * Service discovery without Spring. The
 * {@link io.roster.discovery.registration.Registrar} keeps the instances of this
 * application registered. The {@link io.roster.discovery.directory.Directory} contains
 * the instances of all services. Begin with {@code Instance} and {@code InstanceParser}.
 * <p>
 * Both read the znodes below the discovery root through a
 * {@link io.roster.coordination.Mirror}. Any program can write these znodes, so their
 * data is always checked. The choice of an instance, and everything that needs Spring,
 * belongs in other packages.
 */
@NullMarked
package io.roster.discovery;

import org.jspecify.annotations.NullMarked;
