/**
 * Creates ZooKeeper handles, and checks the client's jars. Not intended for use by
 * applications. Begin with {@code HandleFactory} and {@code JaasLogin}.
 */
@NullMarked
package io.roster.coordination.handle;

import org.jspecify.annotations.NullMarked;
