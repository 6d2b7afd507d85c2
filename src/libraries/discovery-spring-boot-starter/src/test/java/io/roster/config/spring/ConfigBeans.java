package io.roster.config.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.annotation.PostConstruct;
import jakarta.validation.constraints.Min;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;
import org.springframework.validation.annotation.Validated;

/** A bean for each way in which Spring takes a property. Each has 7 by itself. */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
@EnableConfigurationProperties({ ConfigBeans.Mutable.class, ConfigBeans.Constructed.class, ConfigBeans.Checked.class,
		ConfigBeans.Nesting.class })
class ConfigBeans {

	final AtomicInteger runs = new AtomicInteger();

	@Bean
	@ConfigurationProperties("preset")
	Annotated preset() {
		Annotated preset = new Annotated();
		preset.setNumber(7);
		return preset;
	}

	@Bean
	@RefreshScope
	@ConfigurationProperties("scoped")
	Plain scoped() {
		return new Plain();
	}

	@Bean
	@RefreshScope
	Client doubled(@Qualifier("scoped") Plain scoped) {
		return new Client(2 * scoped.getNumber());
	}

	@Bean
	Injected injected() {
		return new Injected();
	}

	@Bean
	@RefreshScope
	Client scopedValue(@Value("${scoped-value.number:7}") int number) {
		return new Client(number);
	}

	@Bean
	@Scope("prototype")
	Client prototype(@Value("${prototype.number:7}") int number) {
		return new Client(number);
	}

	@Bean
	@ConfigurationProperties("behind")
	Plain behind() {
		return new Plain();
	}

	@Bean
	@RefreshScope
	Client client(@Qualifier("behind") Plain behind) {
		return new Client(behind.getNumber());
	}

	@Bean
	@RefreshScope
	Client reader(Environment environment) {
		return new Client(environment.getProperty("reader.number", int.class, 7));
	}

	@Bean
	@RefreshScope
	Job job() {
		return new Job(this.runs);
	}

	@Scheduled(cron = "${report.cron:0 0 7 29 2 *}")
	void report() {
	}

	static class Plain {

		private volatile int number = 7;

		private volatile String label = "own";

		public int getNumber() {
			return this.number;
		}

		public void setNumber(int number) {
			this.number = number;
		}

		public String getLabel() {
			return this.label;
		}

		public void setLabel(String label) {
			this.label = label;
		}

	}

	@ConfigurationProperties(prefix = "mutable", ignoreUnknownFields = false)
	static class Mutable extends Plain {

		private final Map<String, Integer> prices = new ConcurrentHashMap<>();

		private volatile List<String> stops = new ArrayList<>();

		public Map<String, Integer> getPrices() {
			return this.prices;
		}

		public List<String> getStops() {
			return this.stops;
		}

		public void setStops(List<String> stops) {
			this.stops = stops;
		}

	}

	@ConfigurationProperties("nesting")
	static class Nesting {

		private final Plain inner = new Plain();

		private Window window = new Window(1, 7);

		public Plain getInner() {
			return this.inner;
		}

		Window getWindow() {
			return this.window;
		}

		void setWindow(Window window) {
			this.window = window;
		}

	}

	record Window(@DefaultValue("1") int from, @DefaultValue("7") int to) {
	}

	@Validated
	static class Annotated extends Plain {

		Annotated() {
			super.setNumber(0);
		}

		@Min(1)
		@Override
		public int getNumber() {
			return super.getNumber();
		}

	}

	@ConfigurationProperties("checked")
	static class Checked extends Plain {

		volatile int derived;

		@PostConstruct
		void check() {
			Assert.isTrue(getNumber() <= 100, "over 100");
			this.derived = getNumber();
		}

	}

	@ConfigurationProperties("constructed")
	record Constructed(@DefaultValue("7") int number) {

		Constructed {
			Assert.isTrue(number <= 100, "over 100");
		}

	}

	static class Injected {

		@Value("${injected.number:7}")
		int number;

	}

	static class Client {

		private final int number;

		Client(int number) {
			Assert.isTrue(number <= 100, "over 100");
			this.number = number;
		}

		int number() {
			return this.number;
		}

	}

	static class Job {

		private final AtomicInteger runs;

		Job(AtomicInteger runs) {
			this.runs = runs;
		}

		@Scheduled(fixedDelay = 20)
		void run() {
			this.runs.incrementAndGet();
		}

	}

}
