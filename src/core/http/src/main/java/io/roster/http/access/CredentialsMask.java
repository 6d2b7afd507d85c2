package io.roster.http.access;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * Logback filter that keeps API keys, session tokens and other tokens out of the log.
 * <p>
 * Tomcat and Spring log whole requests and bodies at DEBUG and TRACE level, and include a
 * malformed header in an exception. Such a line is suppressed and logged again with the
 * credentials masked.
 */
final class CredentialsMask extends TurboFilter implements AutoCloseable {

	/**
	 * Matches an API key, a session token, a JWT, or the value after the name of a
	 * credential. Group 1 is the prefix that remains visible.
	 */
	private static final Pattern CREDENTIALS = Pattern.compile("(\\br[ks]_(?=[\\w.~+/=%-]{8})|eyJ(?=[\\w.-]{16})|"
			+ "(?i:(?:bearer|basic) +|(?:_token|-token|[?&]token|secret)\"?[=:] ?[\"\\[]?)(?=[\\w.~+/=%*!$-]{16}))"
			+ "[\\w.~+/=%*!$-]+");

	/**
	 * The prefixes of the loggers whose TRACE output is dropped. They log the bytes of a
	 * connection in chunks, which may begin in the middle of a key.
	 */
	private static final List<String> RAW_BYTE_LOGGERS = List.of("org.apache.coyote.", "org.apache.tomcat.");

	private final LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();

	/**
	 * Creates the filter and registers it with Logback until it is closed.
	 */
	CredentialsMask() {
		start();
		this.logback.addTurboFilter(this);
	}

	/**
	 * Denies an event whose message or stack trace contains credentials, and logs a
	 * masked copy instead. Tomcat's TRACE output is denied without a replacement. Is
	 * neutral for all other events, and does not examine audit lines, disabled levels or
	 * events without a message.
	 */
	@Override
	public FilterReply decide(@Nullable Marker marker, Logger logger, Level level, @Nullable String format,
			Object @Nullable [] arguments, @Nullable Throwable thrown) {
		if (format == null || !level.isGreaterOrEqual(logger.getEffectiveLevel()) || isAudit(logger)) {
			return FilterReply.NEUTRAL;
		}
		if (level.equals(Level.TRACE) && RAW_BYTE_LOGGERS.stream().anyMatch(logger.getName()::startsWith)) {
			return FilterReply.DENY;
		}
		FormattingTuple line = MessageFormatter.arrayFormat(format, arguments);
		Throwable exception = (thrown != null) ? thrown : line.getThrowable();
		String text = line.getMessage() + stackTrace(exception);
		String masked = CREDENTIALS.matcher(text).replaceAll("$1<hidden>");
		if (masked.equals(text)) {
			return FilterReply.NEUTRAL;
		}
		logger.log(marker, Logger.FQCN, Level.toLocationAwareLoggerInteger(level), masked, null, null);
		return FilterReply.DENY;
	}

	/**
	 * Audit lines are not masked, because they contain no credentials and a lock name may
	 * look like a key.
	 */
	private static boolean isAudit(Logger logger) {
		return logger.getName().startsWith("io.roster.audit") || logger.getName().startsWith("io.roster.locks.audit");
	}

	private static String stackTrace(@Nullable Throwable thrown) {
		if (thrown == null) {
			return "";
		}
		StringWriter text = new StringWriter().append(System.lineSeparator());
		thrown.printStackTrace(new PrintWriter(text));
		return text.toString();
	}

	@Override
	public void close() {
		this.logback.getTurboFilterList().remove(this);
	}

}
