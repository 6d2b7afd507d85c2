/**
 * Exposes the services and their instances over HTTP, as lists, long polls and event
 * streams. All requests are served from the in-memory directory, without calling
 * ZooKeeper.
 * <p>
 * <b>{@code GET /api/v1/services/{name}} is answered.</b>
 * <ol>
 * <li>{@code AccessAutoConfiguration} builds the filters. {@code RequestCredentials}
 * extracts the token, and {@code BearerAuthenticator} identifies the caller.
 * {@code AccessRules} compares the caller's role with the required role, which is
 * {@code viewer} by default for a GET. If the token is invalid or the role is
 * insufficient, {@code AccessProblemHandler} writes the response.</li>
 * <li>If no credentials are configured, {@code AccessMode} admits every caller as an
 * operator. Before that, {@code ForeignSiteFilter} rejects requests that name another
 * host.</li>
 * <li>{@code ServicesController} validates the parameters. If a parameter is invalid,
 * {@code ProblemAdvice} writes the response.</li>
 * <li>With the parameter {@code wait}, {@code LongPolls} first waits until the list
 * differs from {@code revision}, or until the time has passed. There is no wait if the
 * list is not loaded. If too many requests are open, {@code OpenRequestLimit} rejects the
 * request. The wait also ends if the client disconnects or the server stops.</li>
 * <li>The controller reads the list from the {@code Directory}, which keeps all lists in
 * memory. {@link io.roster.coordination} describes how the lists are loaded.
 * registry-server reads all services. Until the lists are loaded, from ZooKeeper or the
 * snapshot file, {@code Problem.requireLoaded} rejects the request with status 503.</li>
 * <li>{@code ServiceViewCache} serializes the {@code InstanceView} of each instance as
 * JSON, once for each revision. If the metadata has a secret, viewers get a second list,
 * which {@code MetadataAccess} masks.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.instances.catalog;

import org.jspecify.annotations.NullMarked;
