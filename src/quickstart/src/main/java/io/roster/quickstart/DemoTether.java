package io.roster.quickstart;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The main class of each process of a demo: runs the program's own, and ends the process
 * when the demo has ended, however that came about. The demo holds an exclusive lock on a
 * file as long as it lives, which the operating system takes from it even after
 * {@code kill -9}; a thread in here waits for that lock, so that nothing is polled and no
 * pid is compared.
 * <p>
 * It also ignores SIGINT and SIGHUP, which a terminal sends to all processes of a
 * foreground group at once: the demo stops its processes in order.
 * <p>
 * This class travels alone in a jar, so it uses nothing but the JDK. It is no Java agent:
 * with an agent, a JVM reads the class file of each class that it has in an archive.
 */
public final class DemoTether {

	/** A system property: how many seconds a process may take to end in good order. */
	static final String GRACE = "roster.tether.grace";

	private static final int DEFAULT_GRACE = 10;

	private DemoTether() {
	}

	/**
	 * Runs a program that ends with the demo.
	 * @param args the file that the demo keeps locked, the program's main class, and the
	 * program's arguments
	 * @throws ReflectiveOperationException if the program cannot be called, or has failed
	 */
	public static void main(String[] args) throws ReflectiveOperationException {
		ignoreTerminal();
		Path lockFile = Path.of(args[0]);
		Thread tether = new Thread(() -> endWith(lockFile), "demo-tether");
		tether.setDaemon(true);
		tether.start();
		Method program = Class.forName(args[1]).getMethod("main", String[].class);
		program.setAccessible(true);
		program.invoke(null, (Object) Arrays.copyOfRange(args, 2, args.length));
	}

	/** Ignores the signals that a terminal sends to all processes of its group. */
	static void ignoreTerminal() {
		ignore("INT");
		ignore("HUP");
	}

	private static void endWith(Path lockFile) {
		try (FileChannel channel = FileChannel.open(lockFile, StandardOpenOption.READ);
				FileLock demoHasEnded = channel.lock(0, Long.MAX_VALUE, true)) {
			System.err.println("The demo has ended (" + demoHasEnded + "), and so does this process");
		}
		catch (IOException ex) {
			System.err.println("Cannot tell whether the demo still runs, so this process ends: " + ex);
		}
		CompletableFuture.delayedExecutor(Integer.getInteger(GRACE, DEFAULT_GRACE), TimeUnit.SECONDS, Runnable::run)
			.execute(() -> Runtime.getRuntime().halt(1));
		System.exit(0);
	}

	/** By reflection, because javac warns of every direct use of this package. */
	private static void ignore(String signal) {
		try {
			Class<?> signalType = Class.forName("sun.misc.Signal");
			Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
			signalType.getMethod("handle", signalType, handlerType)
				.invoke(null, signalType.getConstructor(String.class).newInstance(signal),
						handlerType.getField("SIG_IGN").get(null));
		}
		catch (ReflectiveOperationException ex) {
			System.err.println("SIG" + signal + " ends this process too, it cannot be ignored here: " + ex);
		}
	}

}
