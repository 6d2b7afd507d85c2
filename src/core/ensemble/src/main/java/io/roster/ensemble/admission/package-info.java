/**
 * Decides whether a member may join its ensemble, before the member starts ZooKeeper.
 * ZooKeeper itself trusts every data directory: an empty or foreign one takes part in
 * elections, and can replace the data of the others. Begin with {@code AdmissionRules}.
 * <p>
 * {@code MemberData} says what a data directory holds, and the members exchange that as a
 * {@code Greeting}. Nothing here starts a member or takes part in ZooKeeper's protocol.
 */
@NullMarked
package io.roster.ensemble.admission;

import org.jspecify.annotations.NullMarked;
