package io.roster.config.spring;

import java.lang.Thread.State;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.roster.discovery.spring.TestApplication;
import io.roster.ensemble.LocalEnsemble;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.assertj.core.api.ThrowingConsumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.Scope;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.cloud.endpoint.event.RefreshEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Values in the ensemble that an application can take, although something near them looks
 * bad.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class ConfigGoodValuesTests {

	private static LocalEnsemble ensemble;

	private static CuratorFramework operator;

	@BeforeAll
	static void start() {
		ensemble = LocalEnsemble.start(1);
		operator = CuratorFrameworkFactory.newClient(ensemble.connectString(), new RetryOneTime(100));
		operator.start();
	}

	@AfterAll
	static void stop() {
		operator.close();
		ensemble.close();
	}

	@Test
	@Tag("variant")
	void aBeanMethodMaySetWhatTheValidationAsksFor(CapturedOutput output) throws Exception {
		write("method", "mail.limit", "20");
		try (ConfigurableApplicationContext context = run("method")) {
			assertThat(context.getBean("mail", MailProperties.class).getLimit()).isEqualTo(20);
			assertThat(output).doesNotContain("refuses");
		}
	}

	@Test
	void aListenerOfRefreshEventsSeesTheNewValueAndOtherBeansStayAsTheyAre() throws Exception {
		write("listener", "range.label", "first");
		try (ConfigurableApplicationContext context = run("listener")) {
			RangeProperties range = context.getBean(RangeProperties.class);
			range.max = 77;
			List<String> seen = new CopyOnWriteArrayList<>();
			List<ApplicationEvent> wholeRefreshes = new CopyOnWriteArrayList<>();
			context.addApplicationListener((ApplicationEvent event) -> {
				if (event instanceof RefreshEvent) {
					seen.add(range.label + " " + range.max);
				}
				else if (event instanceof EnvironmentChangeEvent && context.equals(event.getSource())) {
					wholeRefreshes.add(event);
				}
			});
			write("listener", "range.label", "second");
			await().untilAsserted(() -> assertThat(seen).contains("second 77"));
			assertThat(wholeRefreshes).isEmpty();
			context.publishEvent(new RefreshEvent(this, "another source", "another source"));
			assertThat(wholeRefreshes).hasSize(1);
		}
	}

	@Test
	void valuesThatWereGoodStayIfTheyDoNotGoWithANewOne(CapturedOutput output) throws Exception {
		write("range", "range.max", "50");
		write("range", "range.label", "imported");
		try (ConfigurableApplicationContext context = run("range")) {
			write("range", "range.min", "60");
			await().until(() -> output.toString().contains("refuses range.min"));
			write("range", "other", "1");
			await().until(() -> "1".equals(context.getEnvironment().getProperty("other")));
			RangeProperties range = context.getBean(RangeProperties.class);
			await().untilAsserted(
					() -> assertThat(range.label + " " + range.min + " " + range.max).isEqualTo("imported 1 50"));
			assertThat(output).doesNotContain("refuses range.max", "refuses range.label");
		}
	}

	@Test
	@Tag("variant")
	void atTheStartOnlyTheNewestOfValuesThatDoNotGoTogetherIsLeftOut(CapturedOutput output) throws Exception {
		write("newest", "range.max", "50");
		write("newest", "range.label", "imported");
		write("newest", "range.min", "60");
		try (ConfigurableApplicationContext context = run("newest")) {
			RangeProperties range = context.getBean(RangeProperties.class);
			assertThat(range.label + " " + range.min + " " + range.max).isEqualTo("imported 1 50");
			assertThat(output).contains("refuses range.min").doesNotContain("refuses range.max", "refuses range.label");
		}
	}

	@Test
	@Tag("variant")
	void anExpressionMayReadItsScope(CapturedOutput output) throws Exception {
		write("scope", "report.day", "monday");
		try (ConfigurableApplicationContext context = run("scope")) {
			context.getBeanFactory().registerScope("job", new JobScope());
			assertThat(context.getBean(Report.class).day).isEqualTo("job monday");
			assertThat(output).doesNotContain("refuses");
		}
	}

	@Test
	@Tag("variant")
	void aDeletedValueThatIsNeededKeepsNoOtherChangeAway(CapturedOutput output) throws Exception {
		write("deleted", "mailbox.sender", "desk");
		write("deleted", "mailbox.limit", "20");
		try (ConfigurableApplicationContext context = run("deleted")) {
			operator.delete().forPath("/config/deleted/mailbox.sender");
			await().until(() -> output.toString().contains("deletion of mailbox.sender in /config/deleted:"));
			write("deleted", "mailbox.limit", "30");
			write("deleted", "range.label", "later");
			await().untilAsserted(() -> assertThat(context.getBean(RangeProperties.class).label).isEqualTo("later"));
			await().untilAsserted(() -> assertThat(context.getBean(MailboxProperties.class).getLimit()).isEqualTo(30));
		}
	}

	@Test
	@Tag("variant")
	void aDeletedValueThatIsNeededStaysWhenAnotherOneIsRefused(CapturedOutput output) throws Exception {
		write("deleted-too", "mailbox.sender", "desk");
		try (ConfigurableApplicationContext context = run("deleted-too")) {
			operator.delete().forPath("/config/deleted-too/mailbox.sender");
			await().until(() -> output.toString().contains("deletion of mailbox.sender in /config/deleted-too:"));
			write("deleted-too", "mailbox.limit", "1000");
			write("deleted-too", "mailbox.label", "new");
			MailboxProperties mailbox = context.getBean(MailboxProperties.class);
			await().untilAsserted(() -> assertThat(mailbox.getSender() + " " + mailbox.getLimit() + " " + mailbox.label)
				.isEqualTo("desk 10 new"));
		}
	}

	@Test
	@Tag("variant")
	void aNeededValueThatDoesNotGoWithANewOneStays() throws Exception {
		write("span", "span.from", "5");
		write("span", "span.to", "10");
		try (ConfigurableApplicationContext context = run("span")) {
			write("span", "span.to", "3");
			write("span", "range.label", "later");
			await().untilAsserted(() -> assertThat(context.getBean(RangeProperties.class).label).isEqualTo("later"));
			SpanProperties span = context.getBean(SpanProperties.class);
			await().untilAsserted(() -> assertThat(span.from + " " + span.to).isEqualTo("5 10"));
		}
	}

	@Test
	@Tag("variant")
	void aValueIsNotRefusedBecauseTheApplicationStops(CapturedOutput output) throws Exception {
		BlockingQueue<Thread> readers = new LinkedBlockingQueue<>();
		CountDownLatch stopped = new CountDownLatch(1);
		write("stop", "range.label", "first");
		try (ConfigurableApplicationContext context = run("stop")) {
			RangeProperties.onLabel = (label) -> {
				if ("last".equals(label)) {
					readers.add(Thread.currentThread());
					stopped.await();
					throw new IllegalStateException("The application has stopped");
				}
			};
			write("stop", "range.label", "last");
			Thread reader = readers.take();
			context.close();
			stopped.countDown();
			// It waits for its next task.
			await().until(() -> reader.getState() == State.TIMED_WAITING || !reader.isAlive());
			assertThat(output).doesNotContain("refuses");
		}
		finally {
			RangeProperties.onLabel = (label) -> {
			};
		}
	}

	/** A request may need a bean of the refresh scope just then. */
	@Test
	@Tag("variant")
	void aBeanThatIsCreatedWhileValuesAreCheckedGetsTheLastGoodOne() throws Exception {
		BlockingQueue<Integer> lengths = new LinkedBlockingQueue<>();
		write("moment", "trip.length", "5");
		write("moment", "range.label", "first");
		try (ConfigurableApplicationContext context = run("moment")) {
			Trip trip = context.getBean(Trip.class);
			assertThat(trip.length()).isEqualTo(5);
			BlockingQueue<ApplicationEvent> refreshed = new LinkedBlockingQueue<>();
			context.addApplicationListener((ApplicationEvent event) -> {
				if (event instanceof RefreshScopeRefreshedEvent) {
					refreshed.add(event);
				}
			});
			write("moment", "range.label", "second");
			do {
				refreshed.take();
			}
			while (!"second".equals(context.getBean(RangeProperties.class).label));
			RangeProperties.onLabel = (label) -> {
				if ("last".equals(label)) {
					lengths.add(trip.length());
				}
			};
			write("moment", "trip.length", "far");
			write("moment", "range.label", "last");
			assertThat(lengths.poll(30, TimeUnit.SECONDS)).isEqualTo(5);
		}
		finally {
			RangeProperties.onLabel = (label) -> {
			};
		}
	}

	private static void write(String application, String property, String value) throws Exception {
		operator.create()
			.orSetData()
			.creatingParentsIfNeeded()
			.forPath("/config/" + application + "/" + property, value.getBytes());
	}

	private static ConfigurableApplicationContext run(String name) {
		SpringApplication application = TestApplication.application(ensemble, TestApplication.NO_SERVER,
				"spring.cloud.config.enabled=false", name.startsWith("deleted") ? "range.min=1" : "mailbox.sender=own");
		application.addPrimarySources(List.of(Beans.class));
		return application.run("--spring.application.name=" + name, "--spring.config.import=zookeeper:",
				"--spring.cloud.zookeeper.config.enabled=true");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties({ RangeProperties.class, MailboxProperties.class, SpanProperties.class })
	static class Beans {

		@Bean
		@ConfigurationProperties("mail")
		MailProperties mail() {
			MailProperties mail = new MailProperties();
			mail.setSender("desk");
			return mail;
		}

		@Bean
		@RefreshScope
		Trip trip(@Value("${trip.length:0}") int length) {
			return new Trip(length);
		}

		@Bean
		@org.springframework.context.annotation.Scope("job")
		Report report(@Value("#{job + ' ${report.day:none}'}") String day) {
			return new Report(day);
		}

	}

	@Validated
	static class MailProperties {

		@NotNull
		private @Nullable String sender;

		private int limit = 10;

		public @Nullable String getSender() {
			return this.sender;
		}

		public void setSender(String sender) {
			this.sender = sender;
		}

		public int getLimit() {
			return this.limit;
		}

		public void setLimit(int limit) {
			this.limit = limit;
		}

	}

	@Validated
	@ConfigurationProperties("mailbox")
	static class MailboxProperties extends MailProperties {

		private String label = "";

		@AssertTrue(message = "the limit is over 100")
		public boolean isLimited() {
			return getLimit() <= 100;
		}

		public void setLabel(String label) {
			this.label = label;
		}

	}

	/** Names the value that does not go with the other one. */
	@ConfigurationProperties("span")
	static class SpanProperties implements Validator {

		private @Nullable Integer from;

		private @Nullable Integer to;

		public @Nullable Integer getFrom() {
			return this.from;
		}

		public void setFrom(Integer from) {
			this.from = from;
		}

		public @Nullable Integer getTo() {
			return this.to;
		}

		public void setTo(Integer to) {
			this.to = to;
		}

		@Override
		public boolean supports(Class<?> type) {
			return type == SpanProperties.class;
		}

		@Override
		public void validate(Object target, Errors errors) {
			SpanProperties span = (SpanProperties) target;
			if (span.to != null && span.from == null) {
				errors.rejectValue("from", "missing", "must be set");
			}
			else if (span.to != null && span.from != null && span.from > span.to) {
				errors.rejectValue("from", "order", "is over the end");
			}
		}

	}

	@Validated
	@ConfigurationProperties("range")
	static class RangeProperties {

		@Min(0)
		private static volatile ThrowingConsumer<String> onLabel = (label) -> {
		};

		private int min = 1;

		private int max = 10;

		private String label = "";

		@AssertTrue(message = "min is over max")
		public boolean isOrdered() {
			return this.min <= this.max;
		}

		public void setMin(int min) {
			this.min = min;
		}

		public void setMax(int max) {
			this.max = max;
		}

		public void setLabel(String label) {
			onLabel.accept(label);
			this.label = label;
		}

	}

	record Report(String day) {
	}

	static class Trip {

		private final int length;

		Trip(int length) {
			this.length = length;
		}

		int length() {
			return this.length;
		}

	}

	/** As that of a batch job or a request, which expressions may read. */
	private static final class JobScope implements Scope {

		@Override
		public Object get(String name, ObjectFactory<?> factory) {
			return factory.getObject();
		}

		@Override
		public @Nullable Object remove(String name) {
			return null;
		}

		@Override
		public void registerDestructionCallback(String name, Runnable callback) {
		}

		@Override
		public @Nullable Object resolveContextualObject(String key) {
			return "job".equals(key) ? "job" : null;
		}

	}

}
