/**
 * The services and their instances over HTTP: as lists, as lists that wait for a change,
 * and as streams. All of it reads the directory in memory, and none of it asks the
 * ensemble.
 * <p>
 * <b>{@code GET /api/v1/services/{name}} is answered.</b>
 * <ol>
 * <li>{@code AccessAutoConfiguration} builds the filters. {@code RequestCredentials}
 * finds the token, and {@code BearerAuthenticator} finds the caller. {@code AccessRules}
 * compares the caller's role with the role that the call needs: {@code viewer}, its
 * default for a GET. Without a valid token or the necessary role,
 * {@code AccessProblemHandler} answers.</li>
 * <li>If no credentials are configured, {@code AccessMode} lets every caller in as an
 * operator. Before it, {@code ForeignSiteFilter} refuses requests that name another
 * host.</li>
 * <li>{@code ServicesController} checks the parameters. If one is wrong,
 * {@code ProblemAdvice} answers.</li>
 * <li>With the parameter {@code wait}, {@code LongPolls} first waits until the list
 * differs from {@code revision}, or until the time has passed. If the list is not loaded,
 * it does not wait. If too many requests are open, {@code OpenRequestLimit} refuses this
 * one. The wait also ends if the client has gone or the server stops.</li>
 * <li>The controller reads the list from the {@code Directory}, which has all lists in
 * memory. How a list comes there, {@link io.roster.coordination} says. registry-server
 * reads all services. Until the lists are loaded, from ZooKeeper or the snapshot file,
 * {@code requireLoaded} refuses the request with the status 503.</li>
 * <li>{@code ServiceViewCache} writes the {@code InstanceView} of each instance as JSON,
 * once for each revision.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.instances.catalog;

import org.jspecify.annotations.NullMarked;
