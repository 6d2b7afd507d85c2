package com.example.store;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Beans that get a value through another bean. Some copy it at the start, and some read
 * it on each call. Each shape has its own property.
 */
@Configuration(proxyBeanMethods = false)
public class DependentBeans {

	/** No field of the bean shows that it keeps its source. */
	@Bean
	Supplier<String> callerInTask(CalledByTask source) {
		Function<String, String> task = Function.<String>identity().andThen((prefix) -> prefix + source.getText());
		return () -> task.apply("text: ");
	}

	@Bean
	Supplier<String> callerOfRefreshed(Called source) {
		return source::getText;
	}

	@Bean
	Supplier<String> callerOfList(List<Listed> sources) {
		return () -> sources.get(0).getText();
	}

	@Bean
	Supplier<String> copyOfProperties(CopiedSettings settings) {
		return new Copy(settings.getText());
	}

	@Bean
	Supplier<String> callerOfProperties(CalledSettings settings) {
		return settings::getText;
	}

	record Copy(String get) implements Supplier<String> {
	}

	public static class Text {

		private String text = "old";

		public String getText() {
			return this.text;
		}

		public void setText(String text) {
			this.text = text;
		}

	}

	@Component
	@RefreshScope
	@ConfigurationProperties("dependent.refreshed.task")
	public static class CalledByTask extends Text {

	}

	@Component
	@RefreshScope
	@ConfigurationProperties("dependent.refreshed.called")
	public static class Called extends Text {

	}

	@Component
	@RefreshScope
	@ConfigurationProperties("dependent.refreshed.listed")
	public static class Listed extends Text {

	}

	@Component
	@ConfigurationProperties("dependent.properties.copied")
	public static class CopiedSettings extends Text {

	}

	@Component
	@ConfigurationProperties("dependent.properties.called")
	public static class CalledSettings extends Text {

	}

	@Configuration
	@RefreshScope
	public static class BuildsSingleton {

		@Value("${dependent.configuration.singleton:old}")
		private String text = "";

		@Bean
		Supplier<String> singletonOfRefreshed() {
			return new Copy(this.text);
		}

	}

	/** The lambda keeps the instance that a refresh discards. */
	@Configuration
	@RefreshScope
	public static class BuildsLambda {

		@Value("${dependent.configuration.lambda:old}")
		private String text = "";

		@Bean
		Supplier<String> lambdaOfRefreshed() {
			return () -> this.text;
		}

	}

	@Configuration
	@RefreshScope
	public static class BuildsRefreshed {

		@Value("${dependent.configuration.refreshed:old}")
		private String text = "";

		@Bean
		@RefreshScope
		Supplier<String> refreshedOfRefreshed() {
			return new Copy(this.text);
		}

	}

	/** Has the shape of a small application that consists of its main class. */
	@RestController
	@RefreshScope
	public static class ControllerWithBean {

		@Value("${dependent.controller:old}")
		private String text = "";

		@Bean
		Supplier<String> unrelated() {
			return new Copy("constant");
		}

		@GetMapping("/text")
		public String text() {
			return this.text;
		}

	}

	@Component
	@ConfigurationProperties("dependent.field.called")
	public static class CalledField extends Text {

	}

	@Configuration
	public static class CallsField {

		private final CalledField settings;

		CallsField(CalledField settings) {
			this.settings = settings;
		}

		@Bean
		Supplier<String> callerOfField() {
			return () -> "text: " + this.settings.getText();
		}

	}

	@Component
	@ConfigurationProperties("dependent.chain")
	public static class ChainSettings extends Text {

	}

	@Configuration
	@RefreshScope
	public static class BuildsFromProperties {

		private final String text;

		BuildsFromProperties(ChainSettings settings) {
			this.text = settings.getText();
		}

		@Bean
		Supplier<String> endOfChain() {
			return new Copy(this.text);
		}

	}

	@Component
	@ConfigurationProperties("dependent.passed")
	public static class PassedSettings extends Text {

	}

	@Configuration
	@RefreshScope
	public static class PassesProperties {

		private final PassedSettings settings;

		PassesProperties(PassedSettings settings) {
			this.settings = settings;
		}

		@Bean
		Supplier<String> callerOfPassed() {
			return this.settings::getText;
		}

	}

	@Component
	@ConfigurationProperties("dependent.shared")
	public static class SharedSettings extends Text {

	}

	/** Keeps the reference, but uses its copy. */
	@Component("copyInConstructor")
	public static class CopyInConstructor implements Supplier<String> {

		final SharedSettings settings;

		private final String text;

		CopyInConstructor(SharedSettings settings) {
			this.settings = settings;
			this.text = settings.getText();
		}

		@Override
		public String get() {
			return this.text;
		}

	}

	/** {@code logback-spring.xml} reads this property, too. */
	@Component
	@ConfigurationProperties("log.shared")
	public static class LogSettings extends Text {

	}

}
