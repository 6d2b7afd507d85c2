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
 * Answers queries by UDP, on one thread. A client drops an answer that comes from another
 * address than it has asked, and Java does not say to which address a datagram was sent.
 * So a server that listens on all addresses has a further socket for each of them, which
 * gets the datagrams for this address. The first socket gets the others: those to
 * addresses that the machine has got since, or that it does not list, such as 127.0.0.2.
 */
@Slf4j
final class DnsDatagrams implements AutoCloseable {

	/** The shortest time between two looks for new addresses. */
	private static final Duration PAUSE = Duration.ofSeconds(1);

	private final DnsAnswers answers;

	private final Selector selector = Selector.open();

	private final DatagramChannel first;

	private final boolean everywhere;

	/** Sockets for one address each. */
	private final Map<String, DatagramChannel> further = new HashMap<>();

	private final ByteBuffer buffer = ByteBuffer.allocate(DnsAnswers.LARGEST_TCP);

	private long looked;

	/**
	 * Binds the port.
	 * @param answers answers the queries
	 * @param address where to listen. Nothing else may listen there
	 * @throws IOException if the port is taken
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

	/** Only while this runs, the port can be bound twice. */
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

	private void listen(String name, InetSocketAddress address) {
		try {
			this.further.put(name, open(address, true));
		}
		catch (IOException ex) {
			// An IPv6 address is not usable at once. The first socket answers until then.
			log.debug("no socket for {}", address, ex);
		}
	}

	/** Answers until this is closed. */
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
				// One query that cannot be answered must not be the last one.
				if (this.selector.isOpen()) {
					log.warn("a query by UDP failed", ex);
				}
			}
		}
	}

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
		if (this.everywhere && channel == this.first && System.nanoTime() - this.looked > PAUSE.toNanos()) {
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
