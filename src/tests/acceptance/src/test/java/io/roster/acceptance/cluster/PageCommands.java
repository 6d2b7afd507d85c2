package io.roster.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

import io.roster.acceptance.Repository;

/**
 * The commands on a page of the documentation.
 *
 * @param name the file below {@code src/docs/how-to}
 * @param text its text
 */
public record PageCommands(String name, String text) {

	public static PageCommands read(String name) {
		try {
			return new PageCommands(name, Files.readString(Repository.root().resolve("src/docs/how-to").resolve(name)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * One block of commands.
	 * @param heading the heading that it stands under
	 * @param part a part of its text; the first block with it is meant
	 * @return the commands, as a reader copies them
	 */
	public String block(String heading, String part) {
		return blocks(heading).stream()
			.filter((block) -> block.contains(part))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException(
					"%s has no commands with '%s' under '%s'".formatted(this.name, part, heading)));
	}

	private List<String> blocks(String heading) {
		List<String> blocks = new ArrayList<>();
		StringBuilder block = new StringBuilder();
		for (String line : section(heading)) {
			if (line.startsWith("    ")) {
				block.append(line).append('\n');
			}
			else if (!block.isEmpty()) {
				blocks.add(withoutIndentation(block.toString()));
				block.setLength(0);
			}
		}
		return blocks;
	}

	/** The lines from a heading to the next one, and an empty line. */
	private List<String> section(String heading) {
		String[] parts = this.text.split("(?m)^#+ " + Pattern.quote(heading) + "$", 2);
		if (parts.length < 2) {
			throw new IllegalStateException("%s has no heading '%s'".formatted(this.name, heading));
		}
		return Arrays.asList((parts[1].split("(?m)^#+ ", 2)[0] + "\n\n").split("\n", -1));
	}

	private static String withoutIndentation(String block) {
		int spaces = block.startsWith("       ") ? 7 : 4;
		return block.replaceAll("(?m)^ {" + spaces + "}", "");
	}

}
