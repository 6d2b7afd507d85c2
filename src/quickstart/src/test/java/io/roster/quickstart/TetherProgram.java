package io.roster.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Two programs for {@link DemoTetherTests}, which need processes of their own: a demo
 * that holds the lock and starts a child, and the child.
 */
final class TetherProgram {

	private TetherProgram() {
	}

	public static void main(String[] args) throws Exception {
		DemoFolder folder = DemoFolder.open(Path.of(args[1]));
		if ("demo".equals(args[0])) {
			demo(folder);
		}
		else {
			child(folder, args[2]);
		}
	}

	private static void demo(DemoFolder folder) throws IOException, InterruptedException {
		DemoLock lock = DemoLock.tryAcquire(folder).orElseThrow();
		DemoProcess.start("child", tethered(folder, "orderly"), folder);
		DemoProcess.start("stubborn", tethered(folder, "stubborn"), folder);
		new CountDownLatch(1).await();
		lock.close();
	}

	private static void child(DemoFolder folder, String kind) throws IOException, InterruptedException {
		Runtime.getRuntime().addShutdownHook(new Thread(() -> {
			try {
				Files.writeString(folder.root().resolve(kind + ".hook"), "ran");
				if ("stubborn".equals(kind)) {
					new CountDownLatch(1).await();
				}
			}
			catch (IOException | InterruptedException ex) {
				throw new IllegalStateException(ex);
			}
		}));
		Files.writeString(folder.root().resolve(kind + ".ready"), "");
		new CountDownLatch(1).await();
	}

	static List<String> demoCommand(DemoFolder folder) {
		return command(TetherProgram.class.getName(), "demo", folder.root().toString());
	}

	private static List<String> tethered(DemoFolder folder, String kind) {
		return command(DemoTether.class.getName(), DemoFolder.LOCK_FILE, TetherProgram.class.getName(), "child",
				folder.root().toString(), kind);
	}

	private static List<String> command(String... program) {
		List<String> command = JavaCommand.java("32m");
		command.addAll(List.of("-D" + DemoTether.GRACE + "=5", "-cp", System.getProperty("java.class.path")));
		command.addAll(List.of(program));
		return command;
	}

}
