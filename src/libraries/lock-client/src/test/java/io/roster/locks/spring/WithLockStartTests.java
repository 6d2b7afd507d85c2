package io.roster.locks.spring;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.roster.locks.Mode;
import io.roster.locks.client.LockClient;
import jakarta.annotation.PostConstruct;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** What cannot work is refused before any call reaches the lock service. */
@SuppressWarnings({ "UnusedMethod", "UnusedVariable" })
class WithLockStartTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(WithLockAutoConfiguration.class));

	static Stream<Arguments> mistakes() {
		return Stream.of(Arguments.of(Private.class, "private, static or final"),
				Arguments.of(WithoutHash.class, "write an argument with '#': #{#id}"),
				Arguments.of(OtherParameter.class, "no parameter 'key'. The method has [id]"),
				Arguments.of(OtherProperty.class, "Order has no property 'nr'"),
				Arguments.of(MissingProperty.class, "missing.property"),
				Arguments.of(WaitWithoutUnit.class, "maxWait needs a unit"),
				Arguments.of(ZeroHold.class, "maxHold is zero"), Arguments.of(SkippedNumber.class, "no long to return"),
				Arguments.of(SharedFence.class, "cannot be fenced"),
				Arguments.of(AtTheStart.class, "without the proxy"), Arguments.of(LazyStream.class, "Return a List"),
				Arguments.of(WithInitMethod.class, "without the proxy"), Arguments.of(CacheStyle.class, "order-#{#id}"),
				Arguments.of(CacheStyleProperty.class, "#{#order.id}"),
				Arguments.of(ListArgument.class, "Name each lock"), Arguments.of(ArrayArgument.class, "Name each lock"),
				Arguments.of(OtherMethod.class, "no method 'nr'"), Arguments.of(OuterSpace.class, "no lock can have"),
				Arguments.of(Reserved.class, "no lock can have"), Arguments.of(OtherBean.class, "no bean 'tenant'"),
				Arguments.of(WithoutText.class, "without toString()"),
				Arguments.of(PlainFuture.class, "Return a CompletableFuture"));
	}

	@ParameterizedTest
	@MethodSource("mistakes")
	void aMistakeFailsTheStart(Class<?> bean, String advice) {
		this.runner.withBean(bean)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("@WithLock on")
				.hasStackTraceContaining(".work cannot work")
				.hasStackTraceContaining(advice));
	}

	@Test
	void aLongKeepAtLeastStartsIfTheLimitIsUnknown() {
		this.runner.withBean(KeptForDays.class).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void theCheckOfALongKeepAtLeastDoesNotHoldUpTheStart() throws IOException {
		CompletableFuture<Thread> checkingThread = new CompletableFuture<>();
		try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			LockClient client = LockClient.builder()
				.url(URI.create("http://127.0.0.1:" + silent.getLocalPort()))
				.bearerToken(() -> {
					checkingThread.complete(Thread.currentThread());
					return "token";
				})
				.build();
			this.runner.withBean(LockClient.class, () -> client)
				.withBean(KeptForDays.class)
				.run((context) -> assertThat(checkingThread).succeedsWithin(Duration.ofSeconds(30))
					.isNotSameAs(Thread.currentThread()));
		}
	}

	@Test
	void unusualNamesStart() {
		this.runner.withBean(Unusual.class).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void aTaskThatTheSchedulerWouldCallWithoutItsProxyFailsTheStart() {
		this.runner.withAllowCircularReferences(true)
			.withBean(Orders.class)
			.withBean(Payments.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("cycle of injections"));
	}

	@Test
	void argumentWithoutUsableTextIsRefusedInALockName() {
		this.runner.withBean(Names.class).run((context) -> {
			Names names = context.getBean(Names.class);
			assertThatIllegalArgumentException().isThrownBy(() -> names.work(null))
				.withMessageContaining("#id is null");
			assertThatIllegalArgumentException().isThrownBy(() -> names.work(" "))
				.withMessageContaining("#id is empty");
			assertThatIllegalArgumentException().isThrownBy(() -> names.work(new Object()))
				.withMessageContaining("without toString()");
			assertThatIllegalArgumentException().isThrownBy(() -> names.work(List.of(1)))
				.withMessageContaining("collection");
		});
	}

	@Test
	void withoutAClientTheMethodDoesNotRun() {
		this.runner.withBean(Names.class)
			.run((context) -> assertThatThrownBy(() -> context.getBean(Names.class).work(1))
				.hasMessageContaining("LockClient"));
	}

	static class Names {

		@WithLock("order-#{#id}")
		void work(@Nullable Object id) {
		}

	}

	static class Private {

		@WithLock("a")
		private void work() {
		}

	}

	static class WithoutHash {

		@WithLock("order-#{id}")
		void work(long id) {
		}

	}

	static class OtherParameter {

		@WithLock("order-#{#key}")
		void work(long id) {
		}

	}

	static class OtherProperty {

		@WithLock("order-#{#order.nr}")
		void work(Order order) {
		}

	}

	static class MissingProperty {

		@WithLock("${missing.property}")
		void work() {
		}

	}

	static class ZeroHold {

		@WithLock(value = "order", maxHold = "0s")
		void work() {
		}

	}

	static class WaitWithoutUnit {

		@WithLock(value = "a", maxWait = "5")
		void work() {
		}

	}

	static class KeptForDays {

		@WithLock(value = "a", keepAtLeast = "2d")
		void work() {
		}

	}

	static class SkippedNumber {

		@WithLock(value = "a", ifBusy = WithLock.IfBusy.SKIP)
		long work() {
			return 1;
		}

	}

	static class SharedFence {

		@WithLock(value = "a", mode = Mode.SHARED, fenced = true)
		void work() {
		}

	}

	static class PlainFuture {

		@WithLock("a")
		Future<?> work() {
			return new CompletableFuture<>();
		}

	}

	static class AtTheStart {

		@WithLock("a")
		@PostConstruct
		void work() {
		}

	}

	static class LazyStream {

		@WithLock("a")
		Stream<String> work() {
			return Stream.empty();
		}

	}

	static class WithInitMethod {

		@Bean(initMethod = "work")
		Task task() {
			return new Task();
		}

	}

	static class Task {

		@WithLock("a")
		void work() {
		}

	}

	static class CacheStyle {

		@WithLock("order-#id")
		void work(long id) {
		}

	}

	static class CacheStyleProperty {

		@WithLock("#order.id")
		void work(Order order) {
		}

	}

	static class ListArgument {

		@WithLock("#{#ids}")
		void work(List<Long> ids) {
		}

	}

	static class ArrayArgument {

		@WithLock("#{#ids}")
		void work(long[] ids) {
		}

	}

	static class OtherMethod {

		@WithLock("#{#order.nr()}")
		void work(Order order) {
		}

	}

	static class OuterSpace {

		@WithLock("order-#{#id} ")
		void work(long id) {
		}

	}

	static class Reserved {

		@WithLock("zookeeper")
		void work() {
		}

	}

	static class OtherBean {

		@WithLock("#{@tenant.id}")
		void work() {
		}

	}

	static class WithoutText {

		@WithLock("#{#key}")
		void work(Key key) {
		}

	}

	static final class Key {

	}

	static class Unusual {

		@WithLock({ "room#1", "#identity", "#{#ids[0]} #{#ids.size()}", "#{#id.toString()}",
				"#{@environment.getProperty('a')}" })
		void work(long id, List<Long> ids) {
		}

	}

	static class Orders {

		@Autowired
		@Nullable Payments payments;

		@Scheduled(cron = "@daily")
		@WithLock("a")
		void work() {
		}

	}

	@EnableScheduling
	static class Payments {

		@Autowired
		@Nullable Orders orders;

	}

	record Order(long id) {
	}

}
