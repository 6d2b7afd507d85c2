/**
 * The code that several parts of registry-server need: the log of changes, the reports of
 * applications, error responses, the OpenAPI document and small utilities. Begin with
 * {@code ZnodeRoots}, which has the paths in ZooKeeper.
 */
@NullMarked
package io.roster.registry.shared;

import org.jspecify.annotations.NullMarked;
