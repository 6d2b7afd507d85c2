package io.roster.http.process;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;

import jdk.management.VirtualThreadSchedulerMXBean;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs a server that has the JVM to itself. This is deliberately not an
 * auto-configuration: a server that is embedded in another program, such as a test, must
 * neither change nor end that program's JVM.
 */
public final class ServerProcess {

	/**
	 * The number of requests that can compute for a long time, in addition to one for
	 * each processor, before another request has to wait for one of them to end.
	 */
	static final int SPARE_CARRIERS = 32;

	private static final Duration MAX_THRASHING = Duration.ofMinutes(2);

	private ServerProcess() {
	}

	/**
	 * Prepares the JVM, and starts the server. Call this method only from a main method.
	 * @param application the server
	 * @param args command line properties
	 */
	public static void run(SpringApplicationBuilder application, String... args) {
		addSpareCarriers();
		new GcWatchdog(MAX_THRASHING).start();
		application.initializers(ServerProcess::reportLiveHeap).run(args);
	}

	/**
	 * Lets the operating system share the processors between requests. Java never
	 * preempts a virtual thread, and by default has one carrier thread for each
	 * processor, so a lease renewal would wait for the whole of a slow request. Unlike
	 * the system property, the MXBean also works after an agent has started a virtual
	 * thread.
	 */
	static void addSpareCarriers() {
		if (System.getProperty("jdk.virtualThreadScheduler.parallelism") == null) {
			ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class)
				.setParallelism(Runtime.getRuntime().availableProcessors() + SPARE_CARRIERS);
			writeOutputWithoutCompensation();
		}
	}

	/**
	 * The JDK's own {@code System.out} wakes another carrier thread whenever a virtual
	 * thread writes, in case the write blocks, and most requests write an audit line. A
	 * {@link PrintStream} lets one thread write at a time, so a blocked output occupies
	 * only one of the spare carriers.
	 */
	private static void writeOutputWithoutCompensation() {
		System.setOut(new PrintStream(new FileOutputStream(FileDescriptor.out), true, System.out.charset()));
	}

	private static void reportLiveHeap(ConfigurableApplicationContext context) {
		String server = context.getEnvironment().getProperty("spring.application.name", "the server");
		context.getBeanFactory().registerSingleton("liveHeap", LiveHeap.ofThisProcess(server));
	}

}
