/**
 * The instances of other data centres, which callers use while none at home is usable.
 * They stand apart from the directory: one znode for each service and centre. So a change
 * there costs only those callers here who have needed the service's reserve. Begin with
 * {@code Reserves}.
 */
@NullMarked
package io.roster.discovery.reserve;

import org.jspecify.annotations.NullMarked;
