package io.roster.acceptance.siege;

import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Connections that are left open after a few bytes, as many as there may be. Nothing is
 * ever read from them.
 */
final class HeldConnections implements Attack {

	private final List<Target> targets;

	private final int most;

	private final Beginning beginning;

	private final List<Socket> held = new ArrayList<>();

	/**
	 * Prepares the connections.
	 * @param targets where to connect to
	 * @param most how many are held at once
	 * @param beginning what each of them sends
	 */
	HeldConnections(List<Target> targets, int most, Beginning beginning) {
		this.targets = targets;
		this.most = most;
		this.beginning = beginning;
	}

	@Override
	public void strike(Random random) throws IOException {
		if (this.held.size() >= this.most) {
			// A slow client sends a byte now and then.
			Socket slow = this.held.remove(random.nextInt(this.held.size()));
			if (random.nextBoolean()) {
				slow.close();
				return;
			}
			slow.getOutputStream().write('x');
			this.held.add(slow);
			return;
		}
		Target target = this.targets.get(random.nextInt(this.targets.size()));
		Socket socket = RawHttp.connect(target.port());
		this.held.add(socket);
		socket.getOutputStream().write(this.beginning.of(target, random));
	}

	@Override
	public void close() throws IOException {
		for (Socket socket : this.held) {
			socket.close();
		}
	}

	/** What a connection sends before it falls silent. */
	@FunctionalInterface
	interface Beginning {

		byte[] of(Target target, Random random);

	}

}
