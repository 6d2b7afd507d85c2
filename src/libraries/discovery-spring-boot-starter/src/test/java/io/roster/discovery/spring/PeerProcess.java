package io.roster.discovery.spring;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A peer that answers in a process of its own, which ends as by {@code kill -9}.
 */
public final class PeerProcess implements Peer {

	private final Process process;

	private final int port;

	private PeerProcess(Process process, int port) {
		this.process = process;
		this.port = port;
	}

	public static PeerProcess start() {
		try {
			String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
			String classes = Path.of(PeerProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI())
				.toString();
			Process process = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", classes,
					PeerProcess.class.getName())
				.redirectError(Redirect.INHERIT)
				.start();
			BufferedReader output = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
			return new PeerProcess(process, Integer.parseInt(output.readLine()));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (URISyntaxException ex) {
			throw new IllegalStateException(ex);
		}
	}

	public static void main(String[] args) throws InterruptedException {
		System.out.println(Peer.answeringAtOnce().port());
		new CountDownLatch(1).await();
	}

	@Override
	public int port() {
		return this.port;
	}

	/** Its connections break, and nobody listens any more. */
	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

}
