/**
 * What the OpenAPI document says beyond the annotations of the controllers: examples.
 * Begin with {@code OpenApiConfiguration}.
 */
@NullMarked
package io.roster.registry.shared.openapi;

import org.jspecify.annotations.NullMarked;
