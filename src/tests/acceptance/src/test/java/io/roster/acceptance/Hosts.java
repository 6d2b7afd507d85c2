package io.roster.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Hosts on a switch of their own, for tests of network partitions: each is a network
 * namespace of Linux with one address, and number 0 is this process. Packets between two
 * of them can be lost, in one direction or both, and nobody is told.
 * <p>
 * Each host has a fixed entry for each other one in its neighbour table. A cut puts an
 * address there that no interface has, so the switch delivers the packets to nobody. That
 * needs root and {@code ip}, and no firewall.
 * <p>
 * The names of the namespaces hold the number of this process. Hosts of a process that
 * was killed are removed when the next ones are made, with all that still runs on them.
 */
public final class Hosts implements AutoCloseable {

	private static final String PREFIX = "roster-hosts-";

	/** Four test JVMs can run at once. This is one of them, from 0 to 3. */
	private static final int FORK = (Integer.getInteger("acceptance.fork", 1) - 1) % 4;

	/** From the range for tests of network devices: RFC 2544. */
	private static final String NETWORK = "198.18." + (ProcessHandle.current().pid() % 64 * 4 + FORK) + ".";

	private static final String OWN = PREFIX + ProcessHandle.current().pid() + "-";

	/** The interface of this process's end of the switch; at most 15 characters. */
	private static final String OWN_INTERFACE = "roster" + ProcessHandle.current().pid();

	private static final int NOBODY = 255;

	private final int count;

	private final Thread hook = new Thread(this::remove, "hosts-removal");

	private Hosts(int count) {
		this.count = count;
	}

	/**
	 * Whether this process may make hosts.
	 * @return {@code true} for root on a Linux with iproute2
	 */
	public static boolean available() {
		try {
			Command.run("test \"$(id -u)\" = 0 && ip netns list > /dev/null");
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	/**
	 * Makes hosts that reach each other and this process.
	 * @param count how many there are besides this process
	 * @return the hosts, removed when they are closed
	 * @throws IOException if one cannot be made
	 */
	public static Hosts make(int count) throws IOException {
		removeLeftOnes();
		Hosts hosts = new Hosts(count);
		Runtime.getRuntime().addShutdownHook(hosts.hook);
		try {
			Command.run("""
					set -e
					ip netns add %1$sswitch
					ip -n %1$sswitch link add switch type bridge
					ip -n %1$sswitch link set switch up
					""".formatted(OWN));
			for (int i = 0; i <= count; i++) {
				hosts.connect(i);
			}
			for (int i = 0; i <= count; i++) {
				hosts.heal(Cut.off(i, count));
			}
			return hosts;
		}
		catch (IOException ex) {
			hosts.close();
			throw ex;
		}
	}

	private void connect(int host) throws IOException {
		String place = "";
		if (host != 0) {
			Command.run("ip netns add %1$s && ip -n %1$s link set lo up".formatted(OWN + host));
			place = " netns " + OWN + host;
		}
		Command.run("""
				set -e
				ip link add %1$s address %2$s%3$s type veth peer name port%4$d netns %5$sswitch
				ip -n %5$sswitch link set port%4$d master switch up
				%6$s addr add %7$s/24 dev %1$s
				%6$s link set %1$s up
				""".formatted(device(host), hardware(host), place, host, OWN, ip(host), address(host)));
	}

	/** The command that configures the network of a host. */
	private static String ip(int host) {
		return (host == 0) ? "ip" : "ip -n " + OWN + host;
	}

	private static String device(int host) {
		return (host == 0) ? OWN_INTERFACE : "eth0";
	}

	private static String hardware(int host) {
		return "02:00:00:00:00:%02x".formatted(host);
	}

	private static String address(int host) {
		return NETWORK + (host + 1);
	}

	/**
	 * How many hosts there are.
	 * @return the number of the last one
	 */
	public int count() {
		return this.count;
	}

	/**
	 * One of the hosts.
	 * @param number its number; 0 is this process
	 * @return where processes can run
	 */
	public Host host(int number) {
		return new Host(address(number), (number == 0) ? List.of() : List.of("ip", "netns", "exec", OWN + number));
	}

	/**
	 * Loses packets from now on.
	 * @param cuts which ones
	 * @throws IOException if that cannot be done
	 */
	public void cut(List<Cut> cuts) throws IOException {
		for (Cut cut : cuts) {
			deliver(cut, NOBODY);
		}
	}

	/**
	 * Delivers packets again.
	 * @param cuts which ones
	 * @throws IOException if that cannot be done
	 */
	public void heal(List<Cut> cuts) throws IOException {
		for (Cut cut : cuts) {
			deliver(cut, cut.to());
		}
	}

	private static void deliver(Cut cut, int receiver) throws IOException {
		Command.run("%s neigh replace %s lladdr %s dev %s nud permanent".formatted(ip(cut.from()), address(cut.to()),
				hardware(receiver), device(cut.from())));
	}

	private static void removeLeftOnes() throws IOException {
		remove("kill -0 \"$owner\" 2> /dev/null && continue");
	}

	private static void remove(String unless) throws IOException {
		Command.run("""
				ip netns list | sed -n 's/^\\(%s\\([0-9]*\\)-[a-z0-9]*\\).*/\\1 \\2/p' | while read -r host owner; do
				  %s
				  kill -KILL $(ip netns pids "$host") 2> /dev/null
				  ip link del "roster$owner" 2> /dev/null
				  ip netns del "$host"
				done
				""".formatted(PREFIX, unless));
	}

	private void remove() {
		try {
			remove("[ \"$owner\" = %d ] || continue".formatted(ProcessHandle.current().pid()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Ends all that runs on the hosts, and removes them. */
	@Override
	public void close() {
		remove();
		Runtime.getRuntime().removeShutdownHook(this.hook);
	}

	/**
	 * All packets from one host to another.
	 *
	 * @param from the number of the host that sends
	 * @param to the number of the host that receives
	 */
	public record Cut(int from, int to) {

		/**
		 * Both directions between two hosts.
		 * @param one the number of a host
		 * @param other the number of another one
		 * @return two cuts
		 */
		public static List<Cut> between(int one, int other) {
			return List.of(new Cut(one, other), new Cut(other, one));
		}

		/**
		 * Both directions between a host and all others.
		 * @param host the number of the host
		 * @param last the number of the last host
		 * @return two cuts for each other host
		 */
		public static List<Cut> off(int host, int last) {
			return IntStream.rangeClosed(0, last)
				.filter((other) -> other != host)
				.boxed()
				.flatMap((other) -> between(host, other).stream())
				.toList();
		}

	}

}
