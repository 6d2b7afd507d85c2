/**
 * Support for configuring ZooKeeper members and running them inside this JVM. Client code
 * is not part of this package. Begin with {@code EmbeddedMember}, and with
 * {@code LocalEnsemble} for development and tests. A server runs its member through
 * {@code MemberSupervisor}. The {@code status} subpackage queries the status of any
 * ensemble.
 */
@NullMarked
package io.roster.ensemble;

import org.jspecify.annotations.NullMarked;
