package io.roster.ensemble;

import java.io.IOException;
import java.nio.file.Path;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a single member in the foreground of its own process. The member shuts down
 * gracefully on SIGTERM and Ctrl-C.
 */
public final class MemberProcess {

	/**
	 * The exit code after the member was stopped normally.
	 */
	public static final int STOPPED = 0;

	/**
	 * The exit code if the member could not start or ZooKeeper failed. The cause is
	 * logged.
	 */
	public static final int FAILED = 1;

	/**
	 * The exit code for an invalid configuration.
	 */
	public static final int BAD_CONFIGURATION = 2;

	private static final Logger log = LoggerFactory.getLogger(MemberProcess.class);

	private MemberProcess() {
	}

	/**
	 * Starts the member that a {@code zoo.cfg} describes, and exits when the member
	 * terminates.
	 * @param args the path of the file, followed by the member's id if the data directory
	 * has no {@code myid} yet
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws InterruptedException {
		System.exit(run(args));
	}

	private static int run(String[] args) throws InterruptedException {
		if (args.length < 1 || args.length > 2) {
			log.error("Expected the path of a zoo.cfg and, optionally, the member's id, but got {} arguments",
					args.length);
			return BAD_CONFIGURATION;
		}
		try {
			Integer id = null;
			if (args.length == 2) {
				id = ZooCfg.parseInt("The member's id", args[1]);
			}
			return run(MemberConfig.read(Path.of(args[0]), id));
		}
		catch (IOException | IllegalArgumentException ex) {
			String detail = (ex instanceof IOException) ? ex.toString() : ex.getMessage();
			log.error("{} cannot be used: {}", args[0], detail);
			return BAD_CONFIGURATION;
		}
	}

	/**
	 * Starts a member and blocks until it terminates. Registers a shutdown hook that
	 * stops the member.
	 * @param config the member's configuration
	 * @return {@link #STOPPED} after a normal stop, or {@link #FAILED} if the member
	 * could not start or ZooKeeper failed, in which case the cause is logged
	 * @throws InterruptedException if the thread is interrupted, which also stops the
	 * member
	 */
	public static int run(MemberConfig config) throws InterruptedException {
		try (EmbeddedMember member = new EmbeddedMember(config)) {
			Runtime.getRuntime().addShutdownHook(new Thread(member::close, "zookeeper-member-stop"));
			member.start();
			boolean stoppedNormally = member.awaitStop();
			return stoppedNormally ? STOPPED : FAILED;
		}
		catch (MemberStartException ex) {
			log.error(ex.getMessage());
			log.debug("The member did not start", ex);
			return FAILED;
		}
	}

}
