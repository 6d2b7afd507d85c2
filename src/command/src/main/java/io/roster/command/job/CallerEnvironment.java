package io.roster.command.job;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes the environment and the pipes with which {@code roster} was invoked on to a job.
 * The start script's shell and Java would otherwise alter or drop them.
 */
final class CallerEnvironment {

	/**
	 * The prefix of the variables, numbered from 1, in which the start script saves the
	 * original environment. Their concatenated values are the Base64 encoding of
	 * NUL-separated {@code NAME=value} entries.
	 */
	private static final String SAVED_PREFIX = "ROSTER_ENVIRONMENT_";

	private static final Pattern DESCRIPTOR = Pattern.compile("(.*=|)/(?:dev|proc/self)/fd/([3-9]|\\d{2,})");

	private CallerEnvironment() {
	}

	/**
	 * Restores the original environment in the given map, undoing all changes by the
	 * start script and its shell. Does nothing if no environment was saved.
	 */
	static void restoreEnvironment(Map<String, String> environment) {
		StringBuilder saved = new StringBuilder();
		for (int part = 1; environment.containsKey(SAVED_PREFIX + part); part++) {
			saved.append(environment.get(SAVED_PREFIX + part));
		}
		if (saved.isEmpty()) {
			return;
		}
		Map<String, String> original = new HashMap<>();
		String decoded = new String(Base64.getDecoder().decode(saved.toString()), StandardCharsets.UTF_8);
		for (String entry : decoded.split("\0", -1)) {
			int equals = entry.indexOf('=');
			if (equals > 0) {
				original.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
			}
		}
		environment.keySet().removeIf((name) -> !original.containsKey(name));
		// Do not rewrite unchanged values, so that they keep their bytes even if these
		// are not UTF-8.
		original.entrySet().removeIf((entry) -> entry.getValue().equals(environment.get(entry.getKey())));
		environment.putAll(original);
	}

	/**
	 * Returns the command with references to inherited pipes replaced by their paths
	 * under this process's {@code /proc} directory. Java passes on only the three
	 * standard file descriptors, so the job could not open an argument such as the
	 * {@code /dev/fd/63} of bash's {@code <(…)}.
	 */
	static List<String> resolvePipes(List<String> command) throws IOException {
		List<String> words = new ArrayList<>();
		for (String word : command) {
			Matcher descriptor = DESCRIPTOR.matcher(word);
			if (descriptor.matches()) {
				words.add(resolvePipe(descriptor));
			}
			else {
				words.add(word);
			}
		}
		return words;
	}

	private static String resolvePipe(Matcher word) throws IOException {
		Path link = Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + word.group(2));
		boolean isPipe = Files.isSymbolicLink(link) && Files.readSymbolicLink(link).toString().startsWith("pipe:");
		return isPipe ? word.group(1) + link : word.group();
	}

}
