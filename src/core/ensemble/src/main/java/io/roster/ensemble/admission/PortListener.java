package io.roster.ensemble.admission;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers short requests on one of ZooKeeper's ports while ZooKeeper does not run. */
final class PortListener implements AutoCloseable {

	/**
	 * The timeout for connecting and for reading.
	 */
	static final int TIMEOUT_MILLIS = 2000;

	private static final int MAX_CONNECTIONS = 64;

	private static final Logger log = LoggerFactory.getLogger(PortListener.class);

	private final ServerSocket port = new ServerSocket();

	private final Semaphore connections = new Semaphore(MAX_CONNECTIONS);

	private final CompletableFuture<Void> ended = new CompletableFuture<>();

	private final Handler handler;

	/**
	 * Opens the port and starts to accept connections on a daemon thread.
	 * @param handler called for each connection, on a thread of its own
	 * @throws IOException if the address cannot be bound
	 */
	PortListener(InetSocketAddress address, Handler handler) throws IOException {
		this.handler = handler;
		try {
			this.port.setReuseAddress(true);
			this.port.bind(address);
		}
		catch (IOException ex) {
			this.port.close();
			throw new IOException("Cannot listen on " + address + ": " + ex.getMessage(), ex);
		}
		startThread(this::acceptUntilClosed);
	}

	int port() {
		return this.port.getLocalPort();
	}

	private void acceptUntilClosed() {
		while (!this.port.isClosed()) {
			try {
				Socket socket = this.port.accept();
				if (this.connections.tryAcquire()) {
					startThread(() -> answer(socket));
				}
				else {
					socket.close();
				}
			}
			catch (IOException ex) {
				log.debug("No connection was accepted on {}", this.port, ex);
			}
		}
		this.ended.complete(null);
	}

	private void answer(Socket socket) {
		try (socket) {
			socket.setSoTimeout(TIMEOUT_MILLIS);
			this.handler.answer(socket);
		}
		catch (IOException ex) {
			log.debug("The request of {} was not answered", socket, ex);
		}
		finally {
			this.connections.release();
		}
	}

	private void startThread(Runnable work) {
		Thread thread = new Thread(work, "zookeeper-waiting-" + this.port.getLocalPort());
		thread.setDaemon(true);
		thread.start();
	}

	/**
	 * Closes the port, and waits for the accepting thread to finish so that ZooKeeper can
	 * open the port. Does not wait for open connections.
	 */
	@Override
	public void close() {
		try {
			this.port.close();
		}
		catch (IOException ex) {
			log.warn("{} could not be closed", this.port, ex);
		}
		this.ended.join();
	}

	/** Answers one connection. The listener closes the socket. */
	interface Handler {

		void answer(Socket socket) throws IOException;

	}

}
