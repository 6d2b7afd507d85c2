/**
 * The examples that the OpenAPI document contains in addition to the annotations of the
 * controllers. Begin with {@code OpenApiConfiguration}.
 */
@NullMarked
package io.roster.registry.shared.openapi;

import org.jspecify.annotations.NullMarked;
