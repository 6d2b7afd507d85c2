package com.example.billing;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;
import org.junit.platform.reporting.legacy.xml.LegacyXmlReportGeneratingListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the other test classes in several orders, and in parallel. Spring caches their
 * contexts, and pauses those that are not in use.
 */
class AnyOrderTests {

	private static final List<Class<?>> CLASSES = List.of(BillingTests.class, ProfileTests.class,
			FreshContextTests.class, ClassStubTests.class, PaymentsTests.class, WithoutRosterTests.class);

	/** Listens at the addresses of production that application.yml names. */
	private static ServerSocketChannel production;

	@BeforeAll
	static void listen() throws IOException {
		production = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
		production.configureBlocking(false);
		String address = "127.0.0.1:" + production.socket().getLocalPort();
		System.setProperty("ZOOKEEPER", address);
		System.setProperty("LOCK_SERVICE", address);
	}

	@AfterAll
	static void close() throws IOException {
		production.close();
	}

	@ParameterizedTest
	@CsvSource({ "1, false", "2, false", "3, false", "4, true" })
	void allPassWithoutAConnectionToProduction(String seed, String parallel) throws IOException {
		var request = LauncherDiscoveryRequestBuilder.request()
			.selectors(CLASSES.stream().map(DiscoverySelectors::selectClass).toList())
			.configurationParameter("junit.jupiter.testclass.order.default", ClassOrderer.Random.class.getName())
			.configurationParameter("junit.jupiter.testmethod.order.default", MethodOrderer.Random.class.getName())
			.configurationParameter("junit.jupiter.execution.order.random.seed", seed)
			.configurationParameter("junit.jupiter.execution.parallel.enabled", parallel)
			.configurationParameter("junit.jupiter.execution.parallel.mode.classes.default", "concurrent")
			.configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
			.configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "4");
		var results = new SummaryGeneratingListener();
		var report = new LegacyXmlReportGeneratingListener(Path.of("target", "order-" + seed + "-reports"),
				new PrintWriter(System.err, true));
		LauncherFactory.create().execute(request.build(), results, report);
		assertThat(results.getSummary().getFailures()).extracting(Failure::getException).isEmpty();
		assertThat(results.getSummary().getTestsSucceededCount()).isEqualTo(23);
		assertThat(production.accept()).as("a connection to production").isNull();
	}

}
