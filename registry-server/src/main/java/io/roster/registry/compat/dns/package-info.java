/**
 * A DNS server for programs that can only discover instances through DNS. The server is
 * disabled unless a port is set. It answers from the in-memory directory, and only for
 * its own zone. Begin with {@code DnsServer}.
 */
@NullMarked
package io.roster.registry.compat.dns;

import org.jspecify.annotations.NullMarked;
