package io.roster.http.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import io.roster.http.limit.HeapBudget;
import io.roster.http.limit.LimitUsage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Each test needs its own JVM, with one processor and a small heap. */
@Tag("slow")
class ServerProcessTests {

	@TempDir
	private Path folder;

	@Test
	void aVirtualThreadRunsWhileOthersNeverYield() throws Exception {
		assertThat(run(BusyThreads.class, "-XX:+UseSerialGC", 0)).contains("renewed");
	}

	@Test
	void virtualThreadsRunWhileNobodyReadsTheOutput() throws Exception {
		Process process = java(BlockedOutput.class, "-XX:+UseSerialGC").start();
		try {
			assertThat(process.waitFor(Duration.ofMinutes(2))).isTrue();
			assertThat(process.exitValue()).isZero();
		}
		finally {
			process.destroyForcibly();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "-XX:+UseSerialGC", "-XX:+UseG1GC" })
	void onlyLiveDataCausesAWarning(String collector) throws Exception {
		assertThat(run(GrowingHeap.class, collector, 0)).contains("60% live: false", "87% live: true");
	}

	@ParameterizedTest
	@ValueSource(strings = { "-XX:+UseSerialGC", "-XX:+UseG1GC" })
	void aProcessWithAnExhaustedHeapExits(String collector) throws Exception {
		assertThat(run(ExhaustedHeap.class, collector, GcWatchdog.EXIT_STATUS))
			.contains("Exiting because the heap is exhausted");
	}

	private String run(Class<?> program, String collector, int status) throws IOException, InterruptedException {
		Path output = this.folder.resolve("output");
		Process process = java(program, collector).redirectErrorStream(true).redirectOutput(output.toFile()).start();
		try {
			assertThat(process.waitFor(Duration.ofMinutes(2))).as(Files.readString(output)).isTrue();
			assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(status);
			return Files.readString(output);
		}
		finally {
			process.destroyForcibly();
		}
	}

	private static ProcessBuilder java(Class<?> program, String collector) {
		return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:ActiveProcessorCount=1", "-XX:TieredStopAtLevel=1", "-Xmx64m", collector, "-cp",
				System.getProperty("java.class.path"), program.getName());
	}

	static final class BlockedOutput {

		static void main() throws InterruptedException {
			ServerProcess.addSpareCarriers();
			String moreThanAPipeHolds = "x".repeat(2_000_000);
			int writers = 2 * ServerProcess.SPARE_CARRIERS;
			CountDownLatch running = new CountDownLatch(writers);
			for (int i = 0; i < writers; i++) {
				Thread.startVirtualThread(() -> {
					running.countDown();
					System.out.println(moreThanAPipeHolds);
				});
			}
			running.await();
		}

	}

	static final class BusyThreads {

		static void main() throws InterruptedException {
			// An agent may start the scheduler before the main method runs.
			Thread.startVirtualThread(Thread::onSpinWait).join();
			ServerProcess.addSpareCarriers();
			CountDownLatch running = new CountDownLatch(ServerProcess.SPARE_CARRIERS);
			for (int i = 0; i < ServerProcess.SPARE_CARRIERS; i++) {
				Thread.startVirtualThread(() -> {
					running.countDown();
					while (true) {
						Thread.onSpinWait();
					}
				});
			}
			running.await();
			Thread.startVirtualThread(() -> System.out.println("renewed")).join();
		}

	}

	static final class GrowingHeap {

		private static final int CHUNK = 1024;

		private final LiveHeap heap = LiveHeap.ofThisProcess("roster");

		private final Deque<byte[]> live = new ArrayDeque<>();

		void main() {
			System.out.println("60% live: " + warnsAt(60));
			System.out.println("87% live: " + warnsAt(87));
		}

		/** Replaces the oldest data all the time, so that garbage gets old first. */
		private boolean warnsAt(int percent) {
			long missing = HeapBudget.measureFreeBytes() - HeapBudget.heapBytes() * (100 - percent) / 100;
			for (long i = 0; i < missing / CHUNK; i++) {
				this.live.add(new byte[CHUNK]);
			}
			List<LimitUsage> reported = new ArrayList<>();
			for (int i = 0; i < 2 * this.live.size(); i++) {
				this.live.remove();
				this.live.add(new byte[CHUNK]);
				if (i % 1000 == 0) {
					reported.addAll(this.heap.limitUsage());
				}
			}
			return reported.stream().anyMatch(LimitUsage::reachesWarning);
		}

	}

	static final class ExhaustedHeap {

		private Object @Nullable [] chain;

		void main() {
			// Every server has a shutdown hook, which loads the classes that end the JVM.
			Runtime.getRuntime().addShutdownHook(new Thread(Thread::onSpinWait));
			new GcWatchdog(Duration.ofSeconds(2)).start();
			// Load the class of the error while there is room.
			System.out.println(OutOfMemoryError.class);
			while (true) {
				try {
					this.chain = new Object[] { this.chain, new byte[256] };
				}
				catch (OutOfMemoryError _) {
					// Keep the collector busy, without a free byte for the watchdog.
				}
			}
		}

	}

}
