/**
 * Requests that stay open: streams of server-sent events, and calls that wait. A slow
 * reader of a stream costs memory up to a bound and a thread that writes, never the
 * thread on which things happen. Nothing in here knows what the events are about. Begin
 * with {@code EventStreams} and {@code WaitingConnections}.
 */
@NullMarked
package io.roster.http.stream;

import org.jspecify.annotations.NullMarked;
