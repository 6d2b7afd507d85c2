/**
 * Registers the application, keeps its status equal to its health, and takes it out of
 * service before it stops. Begin with {@code RosterRegistrationAutoConfiguration}.
 * <p>
 * <b>An application registers.</b>
 * <ol>
 * <li>When the web server listens, Spring Cloud calls {@code CuratorDiscoveryAdapter}.
 * This passes the instance to {@code ApplicationRegistration}.</li>
 * <li>{@code ApplicationRegistration} waits until the application is ready, and until
 * {@code HealthFollower} knows its health. Then it calls the {@code Registrar}.</li>
 * <li>The {@code Registrar} gives the instance a {@code Reconciler} for each layout. The
 * {@code Reconciler} creates the znode as soon as its mirror of the session's own znodes
 * is in sync, and {@code ZnodeCalls} tracks the request. If the znode is lost, the
 * {@code Reconciler} creates it again.</li>
 * </ol>
 * <p>
 * <b>An application stops.</b>
 * <ol>
 * <li>Spring Boot publishes {@code REFUSING_TRAFFIC}. {@code ApplicationRegistration}
 * ignores it, because the deregistration follows at once.</li>
 * <li>Before any bean stops, Spring calls {@code contextClosed} in
 * {@code GracefulDeregistration}. This method blocks until the grace period is over. To
 * deregister, {@code ApplicationRegistration} calls its {@code Registration}.</li>
 * <li>The {@code Registration} gives {@code RegistrarTasks} a task that closes the
 * {@code Reconciler}. The task runs at once, usually on the thread that stops the
 * application.</li>
 * <li>The {@code Reconciler} sends the delete. The {@code DeregistrationMarker} in the
 * same transaction distinguishes a normal stop from a loss.</li>
 * <li>When ZooKeeper has confirmed the delete, {@code completeDeregistration} ends the
 * registration. Now the grace period begins. After it, Spring stops the beans, and Spring
 * Boot the web server.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.spring.registration;

import org.jspecify.annotations.NullMarked;
