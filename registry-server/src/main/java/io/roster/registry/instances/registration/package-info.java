/**
 * Single instances over HTTP. Programs without a ZooKeeper client register them, and any
 * replica removes them if the heartbeats stay away: {@link Registrations}. Operators
 * change them: {@link InstanceController}.
 * <p>
 * <b>A client of Eureka registers.</b>
 * <ol>
 * <li>{@code EurekaController} receives the {@code POST}. {@code EurekaRegistration}
 * reads the body. The result is a {@code RegistrationKey}, which names the registration,
 * and a {@code ClientRegistration}, which has what the client says.</li>
 * <li>{@code Registrations} looks for the registration. {@code RegistrationLookup} finds
 * it in the mirrors of {@code RegistrationTable}, or asks ZooKeeper if something is
 * missing there.</li>
 * <li>The {@code Registration} that was found returns a {@code RegistrationPlan}. The
 * plan creates two znodes: the instance, and the {@code RegistrationRecord}, which only
 * registry-server reads. If both exist, it changes them, and keeps what operators have
 * said.</li>
 * <li>{@code RegistrationLimits} refuses what is too much for ZooKeeper. Then
 * {@code RegistrationWriter} sends all changes in one transaction. If somebody else has
 * changed the registration since the second step, it begins there again.</li>
 * <li>When ZooKeeper has committed the transaction, {@code EurekaController}
 * answers.</li>
 * </ol>
 * {@code Heartbeats} renews the record. Without heartbeats, {@code RegistrationExpiry}
 * ends the registration.
 * <p>
 * {@code RegistrationTable} joins the two mirrors, and reports each row before and after
 * a change. The limits, the expiry and the repair listen to it. {@code ClientStates}
 * needs only the records, and follows their mirror.
 * <p>
 * <b>The two mirrors lag behind each other.</b> One transaction writes the instance and
 * the record, but each znode has its own mirror, and either mirror may show the change
 * first. For a moment, a registration then looks as if one of its znodes were deleted.
 * <ul>
 * <li>A request does not conclude from the mirrors that a znode is missing.
 * {@code RegistrationLookup} asks ZooKeeper. The record does not name its instance, so
 * the lookup waits until the mirror of the instances has reached the record.</li>
 * <li>A change names the versions that it has read. It fails if a mirror was behind, and
 * is planned again.</li>
 * <li>{@code RegistrationLimits} keeps the room for a write reserved until both znodes
 * show.</li>
 * <li>An expiry moves the address from the instance to the record. In between, the
 * registration is still found at its last address.</li>
 * <li>{@code RegistrationRepair} waits for two seconds, and asks ZooKeeper, before it
 * restores a znode.</li>
 * </ul>
 * <p>
 * <b>A click on Drain stops the requests to an instance.</b> The scripts of the console
 * are in {@code registry-server/src/main/resources/static/assets}.
 * <ol>
 * <li>In {@code services/services.js}, {@code askStatus} opens a question with
 * {@code dialog.js}. If the operator agrees, the {@code action} in {@code askStatus}
 * sends the request with {@code api.js}.</li>
 * <li>{@code InstanceController} receives the request. {@code ChangeLog} makes the record
 * of who did it. {@code InstanceEditor} writes the status into the znode, in one
 * transaction with this record. For instances of Eureka or Consul, and for those with a
 * check, see below.</li>
 * <li>The callers of the service receive the event of the znode. The {@code Directory} of
 * a caller gets the change, and its {@code IndexBuilder} puts the instance with the new
 * status into the list.</li>
 * <li>{@code ServiceLookup} reads this list at the next request, and leaves out the
 * instance.</li>
 * </ol>
 * <p>
 * <b>An operator's status stays.</b> The status stays until an operator sets {@code UP},
 * although others write the znode, too.
 * <ol>
 * <li>If an instance was registered by Eureka's or Consul's API, or has a check, its
 * client or its checks write the status again. {@code ClientStates} knows these
 * instances. For them, {@code InstanceController} calls {@code Registrations} instead of
 * {@code InstanceEditor}. Its {@code Registration} writes the znode of the instance, and
 * keeps what operators have said in the {@code RegistrationRecord}, as a part of the
 * {@code ClientData}.</li>
 * <li>When an instance that was registered over HTTP expires, its record keeps what
 * operators have said. The next registration with the same id reads it there. A
 * registration with a new id reads it from its {@code Predecessors}, which
 * {@code RegistrationTable} finds by the service and the address.</li>
 * <li>An application with a session of its own keeps the status itself. Its
 * {@code Registrar} receives the write from the mirror, and calls the
 * {@code Reconciler}.</li>
 * <li>{@code WrittenData} reads what was written, and passes it to {@code DesiredData}.
 * This puts the operator's status above the application's own, by the rules of
 * {@code OperatorOverride}.</li>
 * <li>If the session is lost, the {@code Reconciler} creates the new znode with the
 * operator's status.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.instances.registration;

import org.jspecify.annotations.NullMarked;
