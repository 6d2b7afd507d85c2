/**
 * Support for long-lived requests: streams of server-sent events and waiting calls. A
 * slow client costs a bounded amount of memory and one writer thread, and never blocks
 * the thread that produces the events. This package is independent of the events'
 * content. Begin with {@code EventStreams} and {@code WaitingConnections}.
 */
@NullMarked
package io.roster.http.stream;

import org.jspecify.annotations.NullMarked;
