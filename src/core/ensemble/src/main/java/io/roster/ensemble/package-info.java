/**
 * ZooKeeper members: real ones run inside this JVM for development and tests, the
 * parameters of a member, and the status of any ensemble. Clients of an ensemble do not
 * live here. Begin with {@code EmbeddedMember} and {@code LocalEnsemble}. A server runs
 * its member through {@code MemberSupervisor}.
 */
@NullMarked
package io.roster.ensemble;

import org.jspecify.annotations.NullMarked;
