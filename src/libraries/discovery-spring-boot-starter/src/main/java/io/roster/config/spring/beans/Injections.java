package io.roster.config.spring.beans;

import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.roster.config.spring.values.Placeholders;
import io.roster.config.spring.values.PropertyReader;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanExpressionContext;
import org.springframework.beans.factory.config.BeanExpressionResolver;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Collects the values of a bean's {@code @Value} and {@code @Scheduled} annotations, so
 * that their placeholders can be checked without creating the bean.
 */
final class Injections {

	private final DefaultListableBeanFactory beans;

	/**
	 * The annotation values, each with a check that converts or parses the resolved text
	 * as Spring would.
	 */
	private final List<Map.Entry<String, Consumer<@Nullable String>>> annotationValues = new ArrayList<>();

	private boolean schedules;

	/**
	 * Collects the annotations on the parameters of the factory method, or of all
	 * constructors if there is no factory method, and on the fields, methods and method
	 * parameters of the type. Skips the parameters of the type's own {@code @Bean}
	 * methods, and the fields and methods of JDK classes.
	 */
	Injections(DefaultListableBeanFactory beans, Class<?> type, @Nullable Method factory) {
		this.beans = beans;
		if (factory != null) {
			addParameters(factory);
		}
		else {
			for (Executable constructor : type.getDeclaredConstructors()) {
				addParameters(constructor);
			}
		}
		if (AnnotationUtils.isCandidateClass(type, Value.class)) {
			ReflectionUtils.doWithFields(type,
					(field) -> add(AnnotatedElementUtils.getMergedAnnotation(field, Value.class),
							() -> new TypeDescriptor(field)));
			ReflectionUtils.doWithMethods(type, (method) -> {
				if (method.getParameterCount() == 1) {
					add(AnnotatedElementUtils.getMergedAnnotation(method, Value.class),
							() -> new TypeDescriptor(new MethodParameter(method, 0)));
				}
				if (!method.isAnnotationPresent(Bean.class)) {
					addParameters(method);
				}
				AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class).forEach(this::add);
			}, ReflectionUtils.USER_DECLARED_METHODS);
		}
	}

	private void addParameters(Executable executable) {
		for (Parameter parameter : executable.getParameters()) {
			Value annotation = AnnotatedElementUtils.getMergedAnnotation(parameter, Value.class);
			add(annotation, () -> new TypeDescriptor(MethodParameter.forParameter(parameter)));
		}
	}

	private void add(@Nullable Value annotation, Supplier<TypeDescriptor> target) {
		if (annotation != null) {
			TypeDescriptor type = target.get();
			this.annotationValues.add(Map.entry(annotation.value(),
					(text) -> this.beans.getTypeConverter().convertIfNecessary(evaluate(text), type.getType(), type)));
		}
	}

	private void add(Scheduled schedule) {
		this.schedules = true;
		addText(schedule.cron(), (cron) -> {
			if (!cron.equals(Scheduled.CRON_DISABLED)) {
				CronExpression.parse(cron);
			}
		});
		addText(schedule.zone(), StringUtils::parseTimeZoneString);
		addText(schedule.initialDelayString(), Injections::parseDuration);
		addText(schedule.fixedDelayString(), Injections::requirePositiveDuration);
		addText(schedule.fixedRateString(), Injections::requirePositiveDuration);
	}

	private void addText(String text, Consumer<String> check) {
		this.annotationValues.add(Map.entry(text, (resolved) -> {
			String evaluated = Objects.toString(evaluate(resolved), "");
			if (StringUtils.hasLength(evaluated)) {
				check.accept(evaluated);
			}
		}));
	}

	private static Duration parseDuration(String text) {
		return DurationFormatterUtils.detectAndParse(text, DurationFormat.Unit.MILLIS);
	}

	private static void requirePositiveDuration(String text) {
		if (parseDuration(text).compareTo(Duration.ZERO) <= 0) {
			throw new IllegalArgumentException("'" + text + "' is not a positive interval");
		}
	}

	private @Nullable Object evaluate(@Nullable String text) {
		BeanExpressionResolver expressions = this.beans.getBeanExpressionResolver();
		if (expressions == null) {
			return text;
		}
		return expressions.evaluate(text, new BeanExpressionContext(this.beans, null));
	}

	boolean hasSchedules() {
		return this.schedules;
	}

	/**
	 * Returns the properties that the placeholders in the annotations refer to.
	 */
	Stream<ConfigurationPropertyName> referencedNames() {
		return this.annotationValues.stream().flatMap((text) -> Placeholders.namesIn(text.getKey()).stream());
	}

	/**
	 * Returns a reader for each annotation value that contains placeholders. The reader
	 * resolves the placeholders and checks the result.
	 */
	Stream<PropertyReader> createReaders(String description, PropertyReader.Kind kind) {
		return this.annotationValues.stream().filter((text) -> text.getKey().contains("${")).map((entry) -> {
			String text = entry.getKey();
			Consumer<@Nullable String> check = entry.getValue();
			return new PropertyReader(description, Placeholders.namesIn(text)::contains, kind,
					(_) -> check.accept(this.beans.resolveEmbeddedValue(text)));
		});
	}

}
