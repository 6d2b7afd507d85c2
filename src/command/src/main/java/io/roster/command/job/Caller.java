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
 * Gives a job what the caller has given to {@code roster}, and what a shell or Java would
 * take away.
 */
final class Caller {

	/** The start script saves the environment in these variables, numbered from 1. */
	private static final String SAVED = "ROSTER_ENVIRONMENT_";

	private static final Pattern DESCRIPTOR = Pattern.compile("(.*=|)/(?:dev|proc/self)/fd/([3-9]|\\d{2,})");

	private Caller() {
	}

	/** Undoes all changes of the start script and its shell. */
	static void restoreEnvironment(Map<String, String> environment) {
		StringBuilder saved = new StringBuilder();
		for (int part = 1; environment.containsKey(SAVED + part); part++) {
			saved.append(environment.get(SAVED + part));
		}
		if (saved.isEmpty()) {
			return;
		}
		Map<String, String> original = new HashMap<>();
		for (String entry : new String(Base64.getDecoder().decode(saved.toString()), StandardCharsets.UTF_8).split("\0",
				-1)) {
			int equals = entry.indexOf('=');
			if (equals > 0) {
				original.putIfAbsent(entry.substring(0, equals), entry.substring(equals + 1));
			}
		}
		environment.keySet().removeIf((name) -> !original.containsKey(name));
		// An untouched value keeps its bytes, also if they are not UTF-8.
		original.entrySet().removeIf((entry) -> entry.getValue().equals(environment.get(entry.getKey())));
		environment.putAll(original);
	}

	/**
	 * Java passes only three file descriptors on. So an argument such as the
	 * {@code /dev/fd/63} of bash's {@code <(…)} becomes the pipe's path in this process.
	 */
	static List<String> withPipes(List<String> command) throws IOException {
		List<String> words = new ArrayList<>();
		for (String word : command) {
			Matcher descriptor = DESCRIPTOR.matcher(word);
			words.add(descriptor.matches() ? withPipe(descriptor) : word);
		}
		return words;
	}

	private static String withPipe(Matcher word) throws IOException {
		Path link = Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + word.group(2));
		boolean isPipe = Files.isSymbolicLink(link) && Files.readSymbolicLink(link).toString().startsWith("pipe:");
		return isPipe ? word.group(1) + link : word.group();
	}

}
