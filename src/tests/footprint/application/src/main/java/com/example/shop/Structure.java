package com.example.shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ClassUtils;

/** Records the beans, post-processors and effective properties of a running context. */
final class Structure {

	/** The properties whose values differ between any two runs. */
	private static final Set<String> OF_THE_PROCESS = Set.of("PID", "spring.application.pid", "java.class.path",
			"sun.java.command", "nonOptionArgs", "local.server.port", "local.management.port", "catalina.base",
			"catalina.home");

	private final DefaultListableBeanFactory beans;

	private final ConfigurableEnvironment environment;

	private final Report report;

	Structure(ConfigurableApplicationContext context, Report report) {
		this.beans = (DefaultListableBeanFactory) context.getBeanFactory();
		this.environment = context.getEnvironment();
		this.report = report;
	}

	void record() {
		recordBeans();
		recordPostProcessors();
		recordProperties();
		recordLogLevels();
	}

	private void recordBeans() {
		for (String name : this.beans.getBeanDefinitionNames()) {
			BeanDefinition definition = this.beans.getBeanDefinition(name);
			this.report.add("bean", name, Report.describe(this.beans.getBean(name)));
			if (definition.isPrimary()) {
				this.report.add("primary", name, true);
			}
		}
	}

	private void recordPostProcessors() {
		List<Object> processors = new ArrayList<>(this.beans.getBeanPostProcessors());
		processors.addAll(this.beans.getBeansOfType(BeanFactoryPostProcessor.class).values());
		for (Object processor : processors) {
			this.report.add("post-processor", ClassUtils.getShortName(processor.getClass()), true);
		}
	}

	private void recordProperties() {
		Set<String> names = new TreeSet<>();
		for (PropertySource<?> source : this.environment.getPropertySources()) {
			boolean inherited = source.getName().equals("systemEnvironment");
			if (!inherited && source instanceof EnumerablePropertySource<?> enumerable) {
				names.addAll(List.of(enumerable.getPropertyNames()));
			}
		}
		names.removeAll(OF_THE_PROCESS);
		for (String name : names) {
			this.report.add("property", name, this.environment.resolvePlaceholders("${" + name + "}"));
		}
	}

	private void recordLogLevels() {
		for (LoggerConfiguration logger : this.beans.getBean(LoggingSystem.class).getLoggerConfigurations()) {
			if (logger.getConfiguredLevel() != null) {
				this.report.add("logger", logger.getName(), logger.getConfiguredLevel());
			}
		}
	}

}
