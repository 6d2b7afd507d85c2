package io.roster.registry.shared.findings;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.roster.registry.shared.secrets.SecretAccess;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Something that an operator should know about the installation.
 */
@Schema(name = "StatusFinding", description = "Something that an operator should know about the installation.")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Finding(
		@Schema(description = "What was found. A later release may add kinds", example = "degraded",
				implementation = String.class) Kind kind,
		@Schema(description = "CRITICAL: something does not work. WARNING: something needs attention. NOTICE: the "
				+ "problem is small, or only suspected. PLANNED: an operator's work has not ended") Level level,
		@Schema(description = "The name of the service, owner or other thing. Empty for the whole installation",
				example = "search") String subject,
		@Schema(description = "The values for a translation. They depend on the kind",
				example = "{\"up\":2,\"died\":1}") Map<String, Object> arguments,
		@Schema(description = "An English sentence. A time in it is the argument since",
				example = "search: 1 of 3 instances has died (session ended).") String text,
		@Schema(description = "A second sentence, if there is one",
				example = "Affected callers: shop.") @Nullable String detail,
		@JsonIgnore @Nullable Masking masked) {

	public static Finding of(Kind kind, String subject, String text) {
		return of(kind, kind.level, subject, text);
	}

	public static Finding of(Kind kind, Level level, String subject, String text) {
		return new Finding(kind, level, subject, Map.of(), text, null, null);
	}

	@JsonProperty
	@Schema(description = "The English words that follow a number of findings of this kind. "
			+ "Missing if each finding needs its own line", example = "services are partly down")
	public @Nullable String plural() {
		return this.kind.plural;
	}

	@JsonProperty
	@Schema(description = "The command that shows more, if there is one", example = "roster services")
	public @Nullable String command() {
		return this.kind.command;
	}

	/**
	 * Returns a copy with one more argument, or this finding if the value is
	 * {@code null}.
	 */
	public Finding with(String name, @Nullable Object value) {
		if (value == null) {
			return this;
		}
		Map<String, Object> all = new LinkedHashMap<>(this.arguments);
		all.put(name, (value instanceof Instant) ? value.toString() : value);
		return new Finding(this.kind, this.level, this.subject, all, this.text, this.detail, this.masked);
	}

	public Finding withDetail(String detail) {
		return new Finding(this.kind, this.level, this.subject, this.arguments, this.text, detail, this.masked);
	}

	/**
	 * Returns a copy that is replaced for callers who may not read all secrets.
	 */
	public Finding maskedBy(Masking masked) {
		return new Finding(this.kind, this.level, this.subject, this.arguments, this.text, this.detail, masked);
	}

	public Finding maskedFor(SecretAccess access) {
		return (this.masked != null && access.masksByRole()) ? this.masked.findingFor(access) : this;
	}

	/**
	 * Words a finding for a caller. Implement it with a record, because findings are
	 * compared.
	 */
	public interface Masking {

		Finding findingFor(SecretAccess access);

	}

}
