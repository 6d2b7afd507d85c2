package io.roster.coordination.handle;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import org.apache.zookeeper.client.StaticHostProvider.Resolver;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

class KnownAddressesTests {

	private static final Duration BOUND = Duration.ofSeconds(20);

	private static final String HOST = "zookeeper-0";

	private static final List<String> HOSTS = List.of(HOST, "zookeeper-1", "zookeeper-2");

	private static final String FIRST = "127.0.0.1";

	private static final String MOVED = "127.0.0.2";

	private static final Resolver FAILING = (host) -> {
		throw new UnknownHostException(host);
	};

	private final AtomicLong now = new AtomicLong();

	private volatile Resolver dns = answering(FIRST);

	private final KnownAddresses addresses = new KnownAddresses((host) -> this.dns.getAllByName(host), this.now::get);

	@BeforeEach
	void lookUpOnce() throws UnknownHostException {
		assertThat(address()).isEqualTo(FIRST);
	}

	@Test
	void theLastAnswerIsUsedWhileALookupHangs() {
		CompletableFuture<String> asked = new CompletableFuture<>();
		CompletableFuture<String> answer = new CompletableFuture<>();
		this.dns = (host) -> {
			asked.complete(host);
			return InetAddress.getAllByName(answer.join());
		};
		new Thread(() -> this.addresses.refresh(List.of(HOST))).start();
		try {
			assertThat(asked).succeedsWithin(BOUND);
			assertThat(assertTimeoutPreemptively(BOUND, this::address)).isEqualTo(FIRST);
		}
		finally {
			answer.complete(MOVED);
		}
	}

	@Test
	void theLastAnswerIsUsedUntilItsMaxAgeWhileLookupsFail() throws UnknownHostException {
		this.dns = FAILING;
		this.now.addAndGet(KnownAddresses.MAX_AGE.toNanos() - 1);
		this.addresses.refresh(List.of(HOST));
		assertThat(address()).isEqualTo(FIRST);
		this.now.incrementAndGet();
		assertThatExceptionOfType(UnknownHostException.class).isThrownBy(this::address);
	}

	@Test
	void aMovedHostIsFoundAfterARefresh() throws UnknownHostException {
		this.dns = answering(MOVED);
		assertThat(address()).isEqualTo(FIRST);
		this.addresses.refresh(List.of(HOST));
		assertThat(address()).isEqualTo(MOVED);
	}

	@Test
	void aRefreshWithTheSameAnswerResetsTheAge() throws UnknownHostException {
		this.now.addAndGet(KnownAddresses.MAX_AGE.toNanos());
		this.addresses.refresh(List.of(HOST));
		this.dns = FAILING;
		assertThat(address()).isEqualTo(FIRST);
	}

	@Test
	void aHostIsSkippedWhileDnsKnowsOnlyTheOthers() throws UnknownHostException {
		refreshWhileOnlyTheOthersResolve(Duration.ZERO);
		assertThatExceptionOfType(UnknownHostException.class).isThrownBy(this::address);
		this.dns = answering(MOVED);
		this.addresses.refresh(HOSTS);
		assertThat(address()).isEqualTo(MOVED);
	}

	@Test
	void aHostIsKeptAfterALostLookupAndWhileJavaRepeatsTheFailure() throws UnknownHostException {
		refreshWhileOnlyTheOthersResolve(Duration.ofSeconds(20));
		assertThat(address()).isEqualTo(FIRST);
		this.now.addAndGet(Duration.ofSeconds(10).toNanos());
		refreshWhileOnlyTheOthersResolve(Duration.ZERO);
		assertThat(address()).isEqualTo(FIRST);
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 3 })
	void aHostIsKeptWhileDnsRefusesQueriesAndAnotherHostIsInTheHostsFile(int members) throws UnknownHostException {
		this.dns = (host) -> host.equals("zookeeper-1") ? InetAddress.getAllByName(MOVED) : FAILING.getAllByName(host);
		this.addresses.refresh(HOSTS.subList(0, members));
		assertThat(address()).isEqualTo(FIRST);
	}

	private void refreshWhileOnlyTheOthersResolve(Duration failureAfter) {
		this.dns = (host) -> {
			if (!host.equals(HOST)) {
				return InetAddress.getAllByName(FIRST);
			}
			this.now.addAndGet(failureAfter.toNanos());
			throw new UnknownHostException(host);
		};
		this.addresses.refresh(HOSTS);
	}

	private String address() throws UnknownHostException {
		return this.addresses.getAllByName(HOST)[0].getHostAddress();
	}

	private static Resolver answering(String address) {
		return (host) -> InetAddress.getAllByName(address);
	}

}
