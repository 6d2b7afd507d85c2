/**
 * Answers of the catalog.
 */
@NullMarked
package io.roster.registry.instances.catalog;

import org.jspecify.annotations.NullMarked;
