/**
 * The instances in other data centres, which callers use while no local instance is
 * usable. They are stored separately from the directory, in one znode per service and
 * data centre, so a remote change only affects the local callers that have needed the
 * reserve of that service. Begin with {@code Reserves}.
 */
@NullMarked
package io.roster.discovery.reserve;

import org.jspecify.annotations.NullMarked;
