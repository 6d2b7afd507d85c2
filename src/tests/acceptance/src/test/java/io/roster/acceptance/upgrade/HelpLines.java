package io.roster.acceptance.upgrade;

import java.io.IOException;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.roster.http.openapi.ReleasedLines;

/** The commands, options, arguments and exit codes that the help of roster lists. */
final class HelpLines {

	/** The name of a command, the rest of its synopsis, and the rest of its help. */
	private static final Pattern HELP = Pattern.compile("(?ms)^Usage: (roster(?: [a-z][a-z-]*)*)(.*?)^(\\S.*?)^\\.fi$");

	private static final Pattern OPTION = Pattern.compile("(?m)^ {2}(?:(-\\w), | {4})(--[a-z-]+)(=?)");

	private static final Pattern ARGUMENT = Pattern.compile("(?m)^ {6}(\\[?)[A-Z]+\\b");

	private static final Pattern EXIT_CODE = Pattern.compile("(?m)^ {2}(\\d+|\\*) ");

	private final SortedSet<String> lines = new TreeSet<>();

	private HelpLines() {
	}

	static SortedSet<String> of(RosterCommand roster) throws IOException, InterruptedException {
		HelpLines help = new HelpLines();
		// The manual has the help of all commands.
		for (MatchResult command : find(HELP, roster.output("manual").replace("\\-", "-"))) {
			String name = command.group(1);
			help.lines.add(name);
			help.addOptions(name, command.group(2), command.group(3));
			help.addArguments(name, command.group(3));
			find(EXIT_CODE, command.group(3)).forEach((code) -> help.add(name, "may end with " + code.group(1)));
		}
		return help.lines;
	}

	private void addOptions(String command, String synopsis, String help) {
		String required = synopsis.replaceAll("\\[[^\\]]*\\]", "");
		for (MatchResult option : find(OPTION, help)) {
			String name = option.group(2) + option.group(3);
			add(command, "takes " + name);
			if (option.group(1) != null) {
				add(command, "takes " + option.group(1) + " for " + name);
			}
			if (required.contains(name)) {
				add(command, ReleasedLines.NEEDS + name);
			}
		}
	}

	private void addArguments(String command, String help) {
		List<MatchResult> arguments = find(ARGUMENT, help);
		for (int number = 1; number <= arguments.size(); number++) {
			add(command, "takes argument " + number);
			if (arguments.get(number - 1).group(1).isEmpty()) {
				add(command, ReleasedLines.NEEDS + "argument " + number);
			}
		}
	}

	private void add(String command, String fact) {
		this.lines.add(command + ReleasedLines.OF + fact);
	}

	private static List<MatchResult> find(Pattern pattern, String text) {
		return pattern.matcher(text).results().toList();
	}

}
