/**
 * The Helm chart, rendered by Helm in this JVM and read as YAML: no cluster is needed.
 * {@code ImagesIT} starts the applications' images with the rendered settings.
 */
@NullMarked
package io.roster.acceptance.chart;

import org.jspecify.annotations.NullMarked;
