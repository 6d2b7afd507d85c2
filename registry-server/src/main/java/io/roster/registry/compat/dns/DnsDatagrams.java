package io.roster.registry.compat.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import lombok.extern.slf4j.Slf4j;

/**
 * Serves DNS queries over UDP on a single thread.
 * <p>
 * A client drops a response that does not come from the address that it queried, and Java
 * does not expose the destination address of a datagram. A server that listens on the
 * wildcard address therefore opens an additional socket for each local address. The main
 * socket receives the remaining datagrams: those for addresses that were added later, or
 * that the machine does not list, such as 127.0.0.2.
 */
@Slf4j
final class DnsDatagrams implements AutoCloseable {

	/**
	 * The minimum interval between two scans for new local addresses.
	 */
	private static final Duration PAUSE = Duration.ofSeconds(1);

	private final DnsAnswers answers;

	private final Selector selector = Selector.open();

	private final DatagramChannel first;

	private final boolean everywhere;

	/**
	 * The additional sockets, by local address.
	 */
	private final Map<String, DatagramChannel> further = new HashMap<>();

	private final ByteBuffer buffer = ByteBuffer.allocate(DnsAnswers.LARGEST_TCP);

	private long looked;

	/**
	 * Binds the UDP port.
	 * @param answers creates the responses
	 * @param address the address to bind exclusively
	 * @throws IOException if the port is in use
	 */
	DnsDatagrams(DnsAnswers answers, InetSocketAddress address) throws IOException {
		this.answers = answers;
		this.everywhere = address.getAddress().isAnyLocalAddress();
		try {
			this.first = open(address, false);
			if (this.everywhere) {
				findAddresses(address.getPort());
			}
		}
		catch (IOException | RuntimeException ex) {
			close();
			throw ex;
		}
	}

	/**
	 * Binds a non-blocking channel and registers it with the selector. If the channel
	 * shares its port with the main socket, address reuse is enabled during the bind
	 * only.
	 */
	private DatagramChannel open(InetSocketAddress address, boolean besideFirst) throws IOException {
		DatagramChannel channel = DatagramChannel.open();
		try {
			channel.setOption(StandardSocketOptions.SO_REUSEADDR, besideFirst);
			channel.bind(address);
			channel.setOption(StandardSocketOptions.SO_REUSEADDR, false);
			channel.configureBlocking(false);
			channel.register(this.selector, SelectionKey.OP_READ);
			return channel;
		}
		catch (IOException | RuntimeException ex) {
			channel.close();
			throw ex;
		}
	}

	/**
	 * Opens a socket for each new local address, and closes the sockets of addresses that
	 * no longer exist. The main socket allows reuse of its port only while this method
	 * runs.
	 */
	private void findAddresses(int port) throws IOException {
		this.looked = System.nanoTime();
		Map<String, InetAddress> machine = NetworkInterface.networkInterfaces()
			.flatMap(NetworkInterface::inetAddresses)
			.collect(Collectors.toMap(InetAddress::getHostAddress, (address) -> address, (one, same) -> one));
		for (Map.Entry<String, DatagramChannel> socket : List.copyOf(this.further.entrySet())) {
			if (!machine.containsKey(socket.getKey())) {
				this.further.remove(socket.getKey());
				socket.getValue().close();
			}
		}
		machine.keySet().removeAll(this.further.keySet());
		this.first.setOption(StandardSocketOptions.SO_REUSEADDR, true);
		try {
			machine.forEach((name, address) -> listen(name, new InetSocketAddress(address, port)));
		}
		finally {
			this.first.setOption(StandardSocketOptions.SO_REUSEADDR, false);
		}
	}

	/**
	 * Opens and stores the additional socket for a local address. A failure is only
	 * logged.
	 */
	private void listen(String name, InetSocketAddress address) {
		try {
			this.further.put(name, open(address, true));
		}
		catch (IOException ex) {
			// A new IPv6 address is not usable immediately. The main socket serves it
			// until then.
			log.debug("Could not open a DNS socket for {}", address, ex);
		}
	}

	/**
	 * Serves queries on the calling thread until {@link #close()} is called.
	 */
	void run() {
		while (this.selector.isOpen()) {
			try {
				this.selector.select();
				List<SelectionKey> ready = List.copyOf(this.selector.selectedKeys());
				this.selector.selectedKeys().clear();
				for (SelectionKey key : ready) {
					if (key.isValid()) {
						answer((DatagramChannel) key.channel());
					}
				}
			}
			catch (IOException | RuntimeException | Error ex) {
				// A failed query must not stop the server.
				if (this.selector.isOpen()) {
					log.warn("A DNS query over UDP failed", ex);
				}
			}
		}
	}

	/**
	 * Receives and answers one datagram. A datagram on the wildcard socket may indicate a
	 * new local address, so it also triggers a rate-limited scan of the addresses.
	 */
	private void answer(DatagramChannel channel) throws IOException {
		SocketAddress client = channel.receive(this.buffer.clear());
		if (client == null) {
			return;
		}
		byte[] query = new byte[this.buffer.flip().remaining()];
		this.buffer.get(query);
		byte[] answer = this.answers.udp(query);
		if (answer != null) {
			channel.send(ByteBuffer.wrap(answer), client);
		}
		boolean receivedOnWildcard = this.everywhere && channel == this.first;
		if (receivedOnWildcard && System.nanoTime() - this.looked > PAUSE.toNanos()) {
			findAddresses(channel.socket().getLocalPort());
		}
	}

	@Override
	public void close() throws IOException {
		for (SelectionKey key : List.copyOf(this.selector.keys())) {
			key.channel().close();
		}
		this.selector.close();
	}

}
