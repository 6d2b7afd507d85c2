package io.roster.lockservice.direct;

import java.util.function.BiPredicate;

import io.roster.http.stream.ProbedHttpProtocol;
import jakarta.servlet.ServletConnection;
import org.apache.coyote.Adapter;
import org.apache.coyote.Processor;
import org.apache.coyote.http11.Http11Processor;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.NioEndpoint;
import org.apache.tomcat.util.net.NioEndpoint.NioSocketWrapper;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Tomcat's HTTP/1.1, which offers each event of a connection to somebody else first. Made
 * by Tomcat, by its name.
 */
public final class DirectProtocol extends ProbedHttpProtocol {

	/** Called by Tomcat. */
	public DirectProtocol() {
		super(new Offering());
	}

	/** Sets who is asked, on the thread that has the event, whether it takes one. */
	void offerEventsTo(BiPredicate<SocketWrapperBase<NioChannel>, SocketEvent> taker) {
		((Offering) getEndpoint()).taker = taker;
	}

	/** Lets Tomcat have an event that was taken, on a thread of its own. */
	void serve(NioSocketWrapper socket, SocketEvent event) {
		((Offering) getEndpoint()).serve(socket, event);
	}

	/**
	 * Whether Tomcat would do more for a request than to read it and write its answer.
	 */
	boolean doesMore() {
		return getMaxKeepAliveRequests() > 0 || !getCompression().equals("off") || getServer() != null;
	}

	@Override
	protected Processor createProcessor() {
		return new Http11Processor(this, getAdapter()) {
			@Override
			protected ServletConnection getServletConnection() {
				return new Connection(super.getServletConnection(), (NioSocketWrapper) getSocketWrapper(),
						DirectProtocol.this);
			}

			// Tomcat calls this between the head of a request and its body. If the time
			// for the body was over before Tomcat got the request, it does not wait
			// again.
			@Override
			public Adapter getAdapter() {
				SocketWrapperBase<?> socket = getSocketWrapper();
				if (socket != null && socket.getError() != null) {
					socket.setReadTimeout(1);
				}
				return super.getAdapter();
			}
		};
	}

	/** What a servlet knows of its connection, and the connection itself. */
	record Connection(ServletConnection known, NioSocketWrapper socket,
			DirectProtocol protocol) implements ServletConnection {

		@Override
		public String getConnectionId() {
			return this.known.getConnectionId();
		}

		@Override
		public String getProtocol() {
			return this.known.getProtocol();
		}

		@Override
		public String getProtocolConnectionId() {
			return this.known.getProtocolConnectionId();
		}

		@Override
		public boolean isSecure() {
			return this.known.isSecure();
		}

	}

	private static final class Offering extends NioEndpoint {

		private volatile BiPredicate<SocketWrapperBase<NioChannel>, SocketEvent> taker = (socket, event) -> false;

		@Override
		public boolean processSocket(SocketWrapperBase<NioChannel> socket, SocketEvent event, boolean dispatch) {
			return (dispatch && socket != null && this.taker.test(socket, event))
					|| super.processSocket(socket, event, dispatch);
		}

		void serve(NioSocketWrapper socket, SocketEvent event) {
			if (!super.processSocket(socket, event, true)) {
				socket.close();
			}
		}

	}

}
