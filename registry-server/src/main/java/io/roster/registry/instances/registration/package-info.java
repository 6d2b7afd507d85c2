/**
 * Stores, mirrors and expires the registrations of programs without a ZooKeeper client.
 * They register instances through {@link Registrations}, and any replica removes an
 * instance when its heartbeats stop. The classes stay in one package, so that no other
 * can write the two znodes of a registration.
 * <p>
 * <b>How a Eureka client registers</b>
 * <ol>
 * <li>{@code EurekaController} receives the {@code POST}, and {@code EurekaRegistration}
 * parses the body. The result is a {@code RegistrationKey}, which identifies the
 * registration, and a {@code ClientRegistration}, which holds the submitted data.</li>
 * <li>{@code Registrations} looks up the registration. {@code RegistrationLookup} finds
 * it in the mirrors (the local copies of the znodes) of {@code RegistrationTable}, or
 * reads it from ZooKeeper if a znode is missing there.</li>
 * <li>The resulting {@link StoredRegistration} returns a {@code RegistrationPlan}. The
 * plan creates two znodes: the instance, and the {@code RegistrationRecord}, which only
 * registry-server reads. If both exist, the plan updates them and preserves the
 * operators' edits.</li>
 * <li>{@code RegistrationLimits} rejects a registration that would use too much space in
 * ZooKeeper. {@code RegistrationWriter} then sends all changes in one transaction. If the
 * registration has changed since the second step, the writer retries from there.</li>
 * <li>When ZooKeeper has committed the transaction and both mirrors have caught up,
 * {@code EurekaController} responds.</li>
 * </ol>
 * {@code Heartbeats} renews the record. Without heartbeats, {@code RegistrationExpiry}
 * removes the registration.
 * <p>
 * {@code RegistrationTable} joins the two mirrors, and reports the old and the new row
 * for each change. Its listeners enforce the limits, and expire and repair registrations.
 * {@code ClientStates} needs only the records, and subscribes to their mirror directly.
 * <p>
 * <b>Either mirror may lag behind the other.</b> One transaction writes the instance and
 * the record, but each znode has its own mirror, and either mirror may receive the change
 * first. For a moment, a registration then looks as if one of its znodes had been
 * deleted.
 * <ul>
 * <li>A request never concludes from the mirrors that a znode is missing.
 * {@code RegistrationLookup} reads from ZooKeeper instead. The record does not refer to
 * its instance, so the lookup waits until the mirror of the instances has caught up with
 * the record.</li>
 * <li>A change is conditional on the versions that it has read. If a mirror was behind,
 * the change fails and is planned again.</li>
 * <li>{@code RegistrationLimits} keeps the space for a write reserved until both znodes
 * are in the mirrors.</li>
 * <li>An expiry moves the address from the instance to the record. In between, the
 * registration is still found at its last address.</li>
 * <li>{@code RegistrationRepair} waits for two seconds and reads from ZooKeeper before it
 * restores a znode.</li>
 * </ul>
 */
@NullMarked
package io.roster.registry.instances.registration;

import org.jspecify.annotations.NullMarked;
