package com.example.shop;

import java.io.IOException;
import java.io.Writer;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;

/** What the application has observed, as properties with the keys {@code kind/name}. */
final class Report {

	private final Properties entries = new Properties();

	void add(String kind, String name, @Nullable Object value) {
		this.entries.setProperty(kind + "/" + name, String.valueOf(value));
	}

	void write(Path file) throws IOException {
		try (Writer writer = Files.newBufferedWriter(file)) {
			this.entries.store(writer, null);
		}
	}

	/**
	 * Returns the class and the advice of an object, without generated parts of names.
	 */
	static String describe(Object object) {
		if (object instanceof Advised proxy) {
			List<String> advice = Stream.of(proxy.getAdvisors())
				.map((advisor) -> describe(advisor.getAdvice()))
				.toList();
			return AopUtils.getTargetClass(object).getName() + " with " + advice;
		}
		if (Proxy.isProxyClass(object.getClass())) {
			return object.getClass().getInterfaces()[0].getName() + " as a proxy";
		}
		return object.getClass().getName().replaceFirst("(\\$\\$[A-Za-z]+).*", "$1");
	}

}
