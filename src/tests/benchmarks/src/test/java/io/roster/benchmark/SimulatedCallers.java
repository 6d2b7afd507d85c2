package io.roster.benchmark;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.roster.ensemble.status.MemberAddress;

/**
 * Some callers of a fleet of thousands in one process, with one thread for all of them.
 * They are reduced to what ZooKeeper sees of them: {@link SimulatedCaller}.
 */
final class SimulatedCallers {

	/** As often as ZooKeeper's own client with a session timeout of 40 s. */
	private static final Duration PING = Duration.ofSeconds(10);

	private final Selector selector = Selector.open();

	private final ByteBuffer buffer = ByteBuffer.allocateDirect(64 * 1024);

	private final List<SimulatedCaller> callers = new ArrayList<>();

	/** How many of them have set their watches. */
	private int ready;

	private SimulatedCallers() throws IOException {
	}

	/**
	 * Starts the callers and serves them until the end of its input.
	 * @param args the ensemble, the number of the first caller, and the number after the
	 * last one
	 */
	public static void main(String[] args) throws Exception {
		ChildProcess.endWithInput();
		SimulatedCallers simulated = new SimulatedCallers();
		simulated.start(MemberAddress.parseAll(args[0]), Integer.parseInt(args[1]), Integer.parseInt(args[2]));
		simulated.serve();
	}

	/**
	 * The services that a simulated caller calls: as many as two applications, so that a
	 * change concerns some hundred callers.
	 */
	static List<String> called(int caller) {
		List<String> called = new ArrayList<>(FleetApplications.called(2 * caller));
		called.addAll(FleetApplications.called(2 * caller + 1));
		return called;
	}

	private void start(List<MemberAddress> members, int first, int end) throws IOException {
		Callers all = new Callers(first, end, SimulatedCallers::called);
		for (int i = first; i < end; i++) {
			SocketChannel channel = SocketChannel.open().bind(addressOf(i));
			channel.connect(members.get(i % members.size()).resolve());
			SimulatedCaller caller = new SimulatedCaller(channel, called(i), all, () -> {
				this.ready++;
				if (this.ready == end - first) {
					ChildProcess.say(ChildProcess.READY);
				}
			});
			channel.configureBlocking(false);
			channel.register(this.selector, SelectionKey.OP_READ, caller);
			this.callers.add(caller);
		}
	}

	/**
	 * Returns a loopback address that 50 callers share, because {@code roster.jar}
	 * accepts 60 connections from one address. Only Linux has these addresses.
	 */
	private static InetSocketAddress addressOf(int caller) {
		return new InetSocketAddress("127.0.1." + (1 + caller / 50), 0);
	}

	/** Reads what comes, and pings for one caller after the other. */
	private void serve() throws IOException {
		long interval = PING.toNanos() / this.callers.size();
		long nextPing = System.nanoTime();
		int next = 0;
		while (true) {
			for (long now = System.nanoTime(); nextPing - now <= 0; nextPing += interval) {
				this.callers.get(next).ping();
				next = (next + 1) % this.callers.size();
			}
			this.selector.select(1 + TimeUnit.NANOSECONDS.toMillis(interval));
			for (SelectionKey key : this.selector.selectedKeys()) {
				((SimulatedCaller) key.attachment()).read(this.buffer);
			}
			this.selector.selectedKeys().clear();
		}
	}

}
