package io.roster.discovery.spring.config;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.util.ClassUtils;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/**
 * Says in words why a value cannot be bound. Every viewer reads this, so it shows no
 * value but a stored one: a placeholder may lead to a password.
 */
final class Reasons {

	private static final int LONGEST = 200;

	private static final Set<Class<?>> DECIMALS = Set.of(BigDecimal.class, Double.class, Float.class);

	private final List<Change> suspects;

	Reasons(List<Change> suspects) {
		this.suspects = suspects;
	}

	String of(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof PlaceholderResolutionException unresolved) {
				return "the placeholder ${" + unresolved.getPlaceholder() + "} has no value";
			}
			if (cause instanceof InvalidConfigurationPropertyValueException invalid) {
				return String.valueOf(invalid.getReason());
			}
			if (cause instanceof UnboundConfigurationPropertiesException) {
				return namedBy(cause).stream().allMatch((name) -> Trial.listOf(name).equals(name))
						? "the application has no such property"
						: "a list must be written as a whole, from [0] on and without a gap";
			}
			if (cause instanceof BindValidationException invalid) {
				return shortened(invalid.getValidationErrors()
					.getAllErrors()
					.stream()
					.map(this::of)
					.sorted()
					.collect(Collectors.joining("; ")));
			}
			if (cause instanceof ConversionFailedException conversion) {
				return isNot(conversion.getValue(), conversion.getTargetType().getType());
			}
			if (cause instanceof TypeMismatchException mismatch && mismatch.getRequiredType() != null) {
				return isNot(mismatch.getValue(), mismatch.getRequiredType());
			}
		}
		Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
		boolean plain = this.suspects.stream()
			.allMatch((change) -> change.literal() && change.names().size() == 1
					&& !String.valueOf(change.after()).contains("${"));
		return plain ? shortened(String.valueOf(root.getMessage()))
				: root.getClass().getSimpleName() + ", whose message may have a secret";
	}

	private String of(ObjectError error) {
		return ((error instanceof FieldError field) ? field.getField() + ": " + quoted(field.getRejectedValue()) + " "
				: "") + error.getDefaultMessage();
	}

	/** The properties that a failed binding names. */
	static Set<ConfigurationPropertyName> namedBy(Throwable failure) {
		Stream<ConfigurationPropertyName> named = Stream.empty();
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof BindException binding) {
				named = Stream.ofNullable(binding.getProperty()).map(ConfigurationProperty::getName);
			}
			else if (cause instanceof InvalidConfigurationPropertyValueException invalid) {
				named = Stream.of(ConfigurationPropertyName.adapt(invalid.getName(), '.'));
			}
			else if (cause instanceof UnboundConfigurationPropertiesException unbound) {
				named = unbound.getUnboundProperties().stream().map(ConfigurationProperty::getName);
			}
			else if (cause instanceof BindValidationException invalid) {
				named = invalid.getValidationErrors()
					.getAllErrors()
					.stream()
					.filter(FieldError.class::isInstance)
					.map((error) -> ConfigurationPropertyName
						.adapt(invalid.getValidationErrors().getName() + "." + ((FieldError) error).getField(), '.'));
			}
		}
		return named.collect(Collectors.toSet());
	}

	private String isNot(@Nullable Object value, Class<?> type) {
		if (value instanceof String text && text.contains("${")) {
			return "a placeholder in " + quoted(text) + " has no value";
		}
		return quoted(value) + " is not " + expected(ClassUtils.resolvePrimitiveIfNecessary(type));
	}

	private String quoted(@Nullable Object value) {
		String text = Objects.toString(value, "");
		boolean stored = this.suspects.stream().anyMatch((change) -> change.literal() && text.equals(change.after()));
		return (stored || value == null) ? "'" + shortened(text) + "'" : "its value";
	}

	private static String expected(Class<?> type) {
		if (type.isEnum()) {
			return Arrays.stream(type.getEnumConstants())
				.map(String::valueOf)
				.collect(Collectors.joining(", ", "one of ", ""));
		}
		if (type == Boolean.class) {
			return "true or false";
		}
		if (type == Duration.class) {
			return "a duration such as 30s";
		}
		if (type == DataSize.class) {
			return "a size such as 10MB";
		}
		if (DECIMALS.contains(type)) {
			return "a number such as 2.5";
		}
		return (Number.class.isAssignableFrom(type) ? "a whole number of the type " : "a ") + type.getSimpleName();
	}

	private static String shortened(String text) {
		return (text.length() <= LONGEST) ? text : text.substring(0, LONGEST) + "…";
	}

}
