/**
 * Lets operators change the status and the metadata of an instance. Begin with
 * {@link OperatorEdits}.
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
 * {@code InstanceEditor}. The plan of the {@code StoredRegistration} writes the instance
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
package io.roster.registry.instances.edits;

import org.jspecify.annotations.NullMarked;
