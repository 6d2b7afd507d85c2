/**
 * Reads and writes the lock client's JSON. This package is not public API. Begin with
 * {@link io.roster.locks.client.json.JsonReader}.
 */
@NullMarked
package io.roster.locks.client.json;

import org.jspecify.annotations.NullMarked;
