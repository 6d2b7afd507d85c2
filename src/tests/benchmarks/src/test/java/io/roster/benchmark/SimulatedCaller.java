package io.roster.benchmark;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;

import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.ClientCnxn;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ConnectResponse;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.WatcherEvent;

/**
 * What ZooKeeper sees of an application that uses the layout {@code by-service}: a
 * session, the same watches, and a read of each instance that comes. Other than an
 * application, it keeps no directory, registers no instance, reads nothing at its start,
 * and does not come back after a lost connection. It speaks ZooKeeper's protocol itself,
 * because ZooKeeper's client has two threads for each session.
 */
final class SimulatedCaller {

	/** The longest that ZooKeeper grants by default, so that there are few pings. */
	private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(40);

	private static final int PASSWORD_BYTES = 16;

	/**
	 * The numbers of requests, which come back with the answers. An event has one too.
	 */
	private static final int EVENT = ClientCnxn.NOTIFICATION_XID;

	private static final int PING = ClientCnxn.PING_XID;

	private static final int WATCH = 1;

	private static final int LAST_WATCH = 2;

	private static final int READ = 3;

	private final SocketChannel channel;

	private final Callers callers;

	private final Runnable ready;

	/** The beginning of a message whose end has not come yet. */
	private byte[] begun = new byte[0];

	private boolean connected;

	/** The service whose new instance is being read. Only one changes at a time. */
	private String reading = "";

	/**
	 * Sends all that an application sends when it starts.
	 * @param channel a connection to a member
	 * @param called the services that this caller calls
	 * @param callers are told when this caller knows a change
	 * @param ready run when all watches are set
	 */
	SimulatedCaller(SocketChannel channel, List<String> called, Callers callers, Runnable ready) throws IOException {
		this.channel = channel;
		this.callers = callers;
		this.ready = ready;
		send(new ConnectRequest(0, 0, (int) SESSION_TIMEOUT.toMillis(), 0, new byte[PASSWORD_BYTES], false));
		for (String service : called) {
			watch(WATCH, "/services/" + service, AddWatchMode.PERSISTENT_RECURSIVE);
		}
		watch(WATCH, "/servers", AddWatchMode.PERSISTENT_RECURSIVE);
		watch(LAST_WATCH, "/services", AddWatchMode.PERSISTENT);
	}

	private void watch(int number, String path, AddWatchMode mode) throws IOException {
		send(new RequestHeader(number, OpCode.addWatch), new AddWatchRequest(path, mode.getMode()));
	}

	void ping() throws IOException {
		send(new RequestHeader(PING, OpCode.ping));
	}

	private void send(Record... records) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		BinaryOutputArchive archive = BinaryOutputArchive.getArchive(bytes);
		archive.writeInt(0, "length");
		for (Record each : records) {
			each.serialize(archive, "record");
		}
		ByteBuffer message = ByteBuffer.wrap(bytes.toByteArray());
		message.putInt(0, message.remaining() - Integer.BYTES);
		while (message.hasRemaining()) {
			// A message is much smaller than the buffer of a socket.
			this.channel.write(message);
		}
	}

	/**
	 * Reads what has come.
	 * @param buffer of no meaning before and afterwards
	 */
	void read(ByteBuffer buffer) throws IOException {
		buffer.clear().put(this.begun);
		if (this.channel.read(buffer) < 0) {
			throw new EOFException("ZooKeeper has closed the connection of a simulated caller");
		}
		buffer.flip();
		while (buffer.remaining() >= Integer.BYTES
				&& buffer.remaining() - Integer.BYTES >= buffer.getInt(buffer.position())) {
			byte[] message = new byte[buffer.getInt()];
			buffer.get(message);
			take(BinaryInputArchive.getArchive(new ByteArrayInputStream(message)));
		}
		this.begun = new byte[buffer.remaining()];
		buffer.get(this.begun);
	}

	private void take(BinaryInputArchive message) throws IOException {
		if (!this.connected) {
			ConnectResponse response = new ConnectResponse();
			response.deserialize(message, "connect");
			this.connected = response.getTimeOut() > 0;
			return;
		}
		ReplyHeader header = new ReplyHeader();
		header.deserialize(message, "header");
		if (header.getErr() != 0) {
			throw new IOException("ZooKeeper answered a simulated caller with error " + header.getErr());
		}
		switch (header.getXid()) {
			case EVENT -> {
				WatcherEvent event = new WatcherEvent();
				event.deserialize(message, "event");
				take(EventType.fromInt(event.getType()), event.getPath());
			}
			case LAST_WATCH -> this.ready.run();
			case READ -> this.callers.informed(this.reading);
			default -> {
			}
		}
	}

	/** The path is that of an instance, below its service. */
	private void take(EventType type, String path) throws IOException {
		if (type == EventType.NodeCreated) {
			this.reading = service(path);
			send(new RequestHeader(READ, OpCode.getData), new GetDataRequest(path, false));
		}
		else if (type == EventType.NodeDeleted) {
			this.callers.informed(service(path));
		}
	}

	private static String service(String path) {
		return path.split("/", -1)[2];
	}

}
