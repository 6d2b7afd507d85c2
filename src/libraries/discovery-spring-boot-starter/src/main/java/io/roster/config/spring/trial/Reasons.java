package io.roster.config.spring.trial;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.roster.config.spring.values.PropertyChange;
import io.roster.config.spring.values.PropertyNames;
import io.roster.discovery.report.QuotedValue;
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
 * Describes why a value cannot be bound, both for the usage report and for the log.
 * <p>
 * Every viewer can read the report. Its text therefore quotes only values that are stored
 * in ZooKeeper, and no messages from the application's code. Other values and such
 * messages may contain a password. The quoted values are also listed, so that the server
 * can hide them from a viewer.
 */
public final class Reasons {

	private static final int MAX_VALUE_LENGTH = 200;

	private static final Set<Class<?>> DECIMALS = Set.of(BigDecimal.class, Double.class, Float.class);

	private static final Map<Class<?>, String> EXPECTED = Map.of(Boolean.class, "true or false", Duration.class,
			"a duration such as 30s", DataSize.class, "a size such as 10MB");

	static final String UNDECRYPTABLE = "it cannot be decrypted";

	public static final String SEE_LOG = " (see the application's log)";

	/**
	 * The standard constraints, whose messages are built only from the annotation and the
	 * validated value.
	 */
	private static final Pattern CONSTRAINTS = Pattern
		.compile("(Decimal)?(Min|Max)|(Positive|Negative)(OrZero)?|Not(Null|Empty|Blank)|Size|Digits|Pattern|Email");

	private final List<PropertyChange> suspects;

	private final boolean forLog;

	private final Set<QuotedValue> quoted = new LinkedHashSet<>();

	/** Whether the text has a stored value outside of quotation marks. */
	private boolean repeatsValue;

	private Reasons(List<PropertyChange> suspects, boolean forLog) {
		this.suspects = suspects;
		this.forLog = forLog;
	}

	/**
	 * Describes a failure for the report and for the log. A long description is truncated
	 * for the report.
	 * @param prefix the text with which both descriptions start
	 * @param suspects the changes that may have caused the failure
	 */
	public static Reason of(String prefix, List<PropertyChange> suspects, Throwable failure) {
		Reasons forReport = new Reasons(suspects, false);
		String whole = forReport.describe(failure);
		String reported = truncate(whole, 2 * MAX_VALUE_LENGTH);
		boolean isListed = reported.equals(whole) && !forReport.repeatsValue
				&& forReport.quoted.size() <= QuotedValue.MAX_PER_REASON;
		String logged = new Reasons(suspects, true).describe(failure);
		return new Reason(prefix + reported, prefix + logged, isListed ? List.copyOf(forReport.quoted) : null);
	}

	/**
	 * The root cause's message may expose a secret, so only the log gets it, and only if
	 * no suspected value is encrypted or has a placeholder.
	 */
	private String describe(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof PlaceholderResolutionException unresolved) {
				String name = "${" + unresolved.getPlaceholder() + "}";
				boolean nameIsStored = this.suspects.stream()
					.anyMatch((change) -> change.key().property().equals(unresolved.getPlaceholder())
							|| (change.literal() && String.valueOf(change.after()).contains(name)));
				if (this.forLog || nameIsStored) {
					return "the placeholder " + name + " has no value";
				}
				return "a placeholder has no value" + SEE_LOG;
			}
			if (cause instanceof InvalidConfigurationPropertyValueException invalid
					&& (this.forLog || UNDECRYPTABLE.equals(invalid.getReason()))) {
				return String.valueOf(invalid.getReason());
			}
			if (cause instanceof UnboundConfigurationPropertiesException) {
				boolean hasListElement = failedProperties(cause).stream()
					.anyMatch((name) -> !PropertyNames.enclosingList(name).equals(name));
				if (hasListElement) {
					return "a list must be written as a whole, from [0] on and without a gap";
				}
				return "the application has no such property";
			}
			if (cause instanceof BindValidationException invalid) {
				return invalid.getValidationErrors()
					.getAllErrors()
					.stream()
					.map(this::describe)
					.sorted()
					.collect(Collectors.joining("; "));
			}
			if (cause instanceof ConversionFailedException conversion) {
				return describeMismatch(conversion.getValue(), conversion.getTargetType().getType());
			}
			if (cause instanceof TypeMismatchException mismatch && mismatch.getRequiredType() != null) {
				return describeMismatch(mismatch.getValue(), mismatch.getRequiredType());
			}
		}
		Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
		// A pushed value must not leak a secret into the log either.
		boolean mayContainSecret = this.suspects.stream()
			.anyMatch((change) -> !change.literal() || String.valueOf(change.after()).contains("${"));
		if (mayContainSecret) {
			return root.getClass().getSimpleName() + ", whose message may have a secret";
		}
		if (this.forLog) {
			return String.valueOf(root.getMessage());
		}
		return root.getClass().getSimpleName() + SEE_LOG;
	}

	private String describe(ObjectError error) {
		String subject = "";
		boolean safeToReport = false;
		if (error instanceof FieldError field) {
			safeToReport = isStored(field.getRejectedValue())
					&& CONSTRAINTS.matcher(String.valueOf(error.getCode())).matches();
			subject = fieldName(field) + ": " + quoteIfStored(field.getRejectedValue()) + " ";
			// A custom message can have ${validatedValue}.
			String text = Objects.toString(field.getRejectedValue(), "");
			this.repeatsValue |= safeToReport && !text.isBlank()
					&& String.valueOf(error.getDefaultMessage()).contains(text);
		}
		if (this.forLog || safeToReport) {
			return subject + error.getDefaultMessage();
		}
		return subject + "fails a validation" + SEE_LOG;
	}

	/**
	 * A map key can be a token or a URL from the application's environment, so the report
	 * masks the key unless it appears in the property name of a suspected change.
	 */
	private String fieldName(FieldError error) {
		String path = error.getField();
		int start = path.indexOf('[');
		int end = path.lastIndexOf(']');
		if (this.forLog || start < 0 || end < start) {
			return path;
		}
		String key = path.substring(start + 1, end);
		boolean stored = this.suspects.stream().anyMatch((change) -> change.key().property().contains(key));
		if (stored) {
			return path;
		}
		return path.substring(0, start + 1) + "…" + path.substring(end);
	}

	/**
	 * Returns the properties that are named by the innermost binding error in the chain
	 * of causes, or an empty set if there is none.
	 */
	static Set<ConfigurationPropertyName> failedProperties(Throwable failure) {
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

	private String describeMismatch(@Nullable Object value, Class<?> type) {
		if (value instanceof String text && text.contains("${")) {
			return "a placeholder in " + quoteIfStored(text) + " has no value";
		}
		return quoteIfStored(value) + " is not " + describeType(ClassUtils.resolvePrimitiveIfNecessary(type));
	}

	private String quoteIfStored(@Nullable Object value) {
		if (!isStored(value)) {
			return "its value";
		}
		String stored = Objects.toString(value, "");
		String text = truncate(stored, MAX_VALUE_LENGTH);
		for (PropertyChange change : this.suspects) {
			if (!stored.isEmpty() && stored.equals(change.after())) {
				this.quoted.add(new QuotedValue(change.key().context(), change.key().property(), text));
			}
		}
		return "'" + text + "'";
	}

	/** The stored text of a suspected change is safe to show. */
	private boolean isStored(@Nullable Object value) {
		return value == null || this.suspects.stream()
			.anyMatch((change) -> change.literal() && value.toString().equals(change.after()));
	}

	private static String describeType(Class<?> type) {
		if (type.isEnum()) {
			return Arrays.stream(type.getEnumConstants())
				.map(String::valueOf)
				.collect(Collectors.joining(", ", "one of ", ""));
		}
		if (DECIMALS.contains(type)) {
			return "a number such as 2.5";
		}
		String kind = Number.class.isAssignableFrom(type) ? "a whole number of the type " : "a ";
		return EXPECTED.getOrDefault(type, kind + type.getSimpleName());
	}

	private static String truncate(String text, int maxLength) {
		if (text.length() <= maxLength) {
			return text;
		}
		return text.substring(0, maxLength) + "…";
	}

	/**
	 * The description of a failure, as worded for the report and for the application's
	 * log.
	 *
	 * @param reported the text for the report
	 * @param logged the text for the log
	 * @param quoted the stored values in the reported text, or {@code null} if they
	 * cannot be listed
	 */
	public record Reason(String reported, String logged, @Nullable List<QuotedValue> quoted) {

		/** Creates a reason that quotes no stored value. */
		public Reason(String reported, String logged) {
			this(reported, logged, List.of());
		}

	}

}
