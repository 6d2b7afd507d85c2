/**
 * The bike rental service of the demo. The service registers as {@code bikesvc}, lists
 * its bikes, and rents out each bike under a separate lock. Rentals are stored in a
 * database that rejects writes with a stale fencing token. The database is either private
 * to the process or, in the demo, shared by all instances. Begin with
 * {@code BikesvcApplication}.
 */
@NullMarked
package io.roster.demo.bikesvc;

import org.jspecify.annotations.NullMarked;
