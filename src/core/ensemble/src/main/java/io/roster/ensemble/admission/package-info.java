/**
 * Decides whether a member may join its ensemble, before the member starts ZooKeeper.
 * ZooKeeper itself trusts every data directory: a member without data, or with data of
 * another installation, takes part in elections and can replace the data of the other
 * members. Begin with {@code AdmissionRules}.
 * <p>
 * {@code MemberData} describes the content of a data directory, and the members exchange
 * that description in a {@code Greeting}. This package neither starts a member nor takes
 * part in ZooKeeper's protocol.
 */
@NullMarked
package io.roster.ensemble.admission;

import org.jspecify.annotations.NullMarked;
