/**
 * Reports to registry-server which services the application calls and which of their
 * instances fail. Requests are recorded in memory in {@code CalledServices}. Begin with
 * {@code CallReportPublisher}, which reads these records on its own thread. This package
 * does not affect routing.
 */
@NullMarked
package io.roster.discovery.spring.calls;

import org.jspecify.annotations.NullMarked;
