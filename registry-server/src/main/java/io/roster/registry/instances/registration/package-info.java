/**
 * Registration and editing of individual instances over HTTP. Programs without a
 * ZooKeeper client register instances through {@link Registrations}, and any replica
 * removes an instance when its heartbeats stop. Operators edit instances through
 * {@link InstanceController}.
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
 * <p>
 * <b>A click on Drain stops the requests to an instance.</b> The scripts of the console
 * are in {@code registry-server/src/main/resources/static/assets}.
 * <ol>
 * <li>In {@code services/status-buttons.js}, {@code askStatus} opens a confirmation
 * dialog with {@code dialog.js}. If the operator confirms, the action of the dialog sends
 * a {@code PATCH} with {@code api.js}.</li>
 * <li>{@code InstanceController} receives the request, and calls
 * {@code OperatorEdits.edit}. {@code ChangeLog} creates an entry that names the operator.
 * {@code InstanceEditor} writes the status to the znode, in one transaction with this
 * entry. For instances of Eureka or Consul, and for those with a check, see below.</li>
 * <li>The consumers of the service receive the watch event of the znode. The
 * {@code Directory} of each consumer gets the change, and its {@code IndexBuilder} puts
 * the instance with the new status into the list.</li>
 * <li>{@code ServiceLookup} reads this list for the next request, and skips the
 * instance.</li>
 * </ol>
 * <p>
 * <b>An operator's status is preserved.</b> The status applies until an operator sets
 * {@code UP}, even though clients and checks also write the znode.
 * <ol>
 * <li>If an instance was registered through Eureka's or Consul's API, or has a check, its
 * client or its checks rewrite the status. {@code ClientStates} identifies these
 * instances. For them, {@code OperatorEdits} calls {@code Registrations.edit} instead of
 * {@code InstanceEditor}. The plan of the {@link StoredRegistration} writes the instance
 * znode, and stores the operators' edits in the {@code RegistrationRecord}, as part of
 * the {@code ClientData}.</li>
 * <li>When an instance that was registered over HTTP expires, its record retains the
 * operators' edits. The next registration with the same id reads them from there. A
 * registration with a new id inherits them from its {@code Predecessors}, which
 * {@code RegistrationTable} finds by service and address.</li>
 * <li>An application with its own session preserves the status itself. Its
 * {@code Registrar} receives the write from the mirror, and calls the
 * {@code Reconciler}.</li>
 * <li>{@code WriteTracker} parses the written data and passes it to {@code DesiredData},
 * which gives the operator's status precedence over the application's own, by the rules
 * of {@code OperatorOverride}.</li>
 * <li>If the session is lost, the {@code Reconciler} creates the new znode with the
 * operator's status.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.instances.registration;

import org.jspecify.annotations.NullMarked;
