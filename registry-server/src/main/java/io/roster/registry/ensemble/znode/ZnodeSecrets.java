package io.roster.registry.ensemble.znode;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

import io.roster.config.ConfigZnodes;
import io.roster.registry.shared.ZnodeRoots;
import io.roster.registry.shared.secrets.MetadataAccess;
import io.roster.registry.shared.secrets.SecretAccess;
import io.roster.registry.shared.secrets.SecretRule;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Applies the {@link SecretRule} to the data of znodes. The path serves as the key. A
 * stored value is hidden from the same callers as in the configuration API.
 */
@Component
@RequiredArgsConstructor
class ZnodeSecrets {

	/**
	 * Matches the records that repeat stored values, also those of another installation.
	 */
	private static final Pattern RECORD = Pattern.compile("/roster/(?:config|changes|reports)/");

	private final ZnodeRoots roots;

	private final OtherPrograms others;

	/** Returns the znode as the caller may see it. */
	ZnodeView show(ZnodeView znode, SecretAccess access) {
		if (znode.data() == null || !access.masksByRole()) {
			return znode;
		}
		String text = textOf(znode.bytes());
		String application = applicationOf(znode.path());
		String masked = (application != null && access.hides(application))
				? access.mask(application, keyOf(znode.path(), application), text) : mask(znode.path(), text);
		if (masked.equals(text)) {
			return znode;
		}
		access.requireMaskAccepted("'" + znode.path() + "'");
		return znode.withMaskedData(masked);
	}

	boolean carriesMask(String path, byte[] data) {
		return SecretRule.carriesMask(textOf(data), (text) -> mask(path, text));
	}

	/** Returns whether the data is the masked form of the znode's data. */
	boolean standsFor(byte[] data, ZnodeView stored) {
		return textOf(data).equals(mask(stored.path(), textOf(stored.bytes())));
	}

	private String mask(String path, String text) {
		if (text.isEmpty()) {
			return text;
		}
		if (this.others.ownsDataOf(path)) {
			return SecretRule.MASK;
		}
		String application = applicationOf(path);
		if (application != null) {
			return SecretRule.mask(keyOf(path, application), text);
		}
		if (RECORD.matcher(path).find()) {
			return SecretRule.MASK;
		}
		// A service or a lock may have a name such as "token".
		boolean isNamedByUser = ZnodeRoots.isIn(path, this.roots.instances())
				|| ZnodeRoots.isIn(path, this.roots.services()) || ZnodeRoots.isIn(path, this.roots.locks());
		if (isNamedByUser) {
			return SecretRule.mask("", MetadataAccess.maskStoredJson(text));
		}
		return SecretRule.mask(ConfigZnodes.keyOf(path), text);
	}

	private String keyOf(String path, String application) {
		String below = path.substring(this.roots.config().length() + 1 + application.length());
		return ConfigZnodes.keyOf(below.replaceFirst("^/", ""));
	}

	private @Nullable String applicationOf(String path) {
		if (!path.startsWith(this.roots.config() + "/")) {
			return null;
		}
		return path.substring(this.roots.config().length() + 1).split("/", 2)[0];
	}

	private static String textOf(byte[] data) {
		return new String(data, StandardCharsets.UTF_8);
	}

}
