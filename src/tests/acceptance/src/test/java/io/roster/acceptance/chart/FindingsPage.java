package io.roster.acceptance.chart;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.roster.acceptance.Repository;

/**
 * The manual's table of findings. A comment in a row names its kinds.
 *
 * @param text the whole page, without the links around the names of alerts
 */
record FindingsPage(String text) {

	/** The content of a cell if the finding is not listed there. */
	static final String DASH = "–";

	private static final Pattern ALERT = Pattern.compile("Roster\\w+, (critical|warning)");

	private static final Pattern RUNBOOK_LINK = Pattern.compile("\\[(Roster\\w+)]\\(#\\w+\\)");

	private static final Pattern KINDS = Pattern.compile("<!-- (.+) -->");

	static FindingsPage read() throws IOException {
		String page = Files.readString(Repository.root().resolve("src/docs/how-to/operate.md"));
		return new FindingsPage(RUNBOOK_LINK.matcher(page).replaceAll("$1"));
	}

	List<Row> rows() {
		return this.text.lines()
			.dropWhile((line) -> !line.startsWith("| Finding |"))
			.takeWhile((line) -> line.startsWith("|"))
			.skip(2)
			.filter((line) -> !line.startsWith("| **"))
			.map((line) -> line.split(" *\\| *", -1))
			.map((cells) -> new Row(cells[1], cells[2], cells[3], cells[4], cells[5]))
			.toList();
	}

	Row row(String kind) {
		return rows().stream().filter((row) -> row.kinds().contains(kind)).findFirst().orElseThrow();
	}

	/** Returns all alerts of the page, each as "name, severity". */
	List<String> alerts() {
		return ALERT.matcher(this.text).results().map(MatchResult::group).distinct().toList();
	}

	record Row(String finding, String exitCode, String colour, String alert, String why) {

		List<String> kinds() {
			Matcher comment = KINDS.matcher(this.finding);
			return comment.find() ? List.of(comment.group(1).split(" ")) : List.of();
		}

		/** Returns whether the overview and the alert are as the exit code suggests. */
		boolean isUniform() {
			return switch (this.exitCode) {
				case "2" -> this.colour.equals("red") && this.alert.endsWith("critical");
				case "1" -> this.colour.equals("yellow") && this.alert.endsWith("warning");
				default -> this.colour.equals("gray") && this.alert.equals(DASH);
			};
		}

		/** Returns the tone that the overview must give to this finding. */
		String tone() {
			boolean isPlannedWork = this.exitCode.equals("1");
			return switch (this.colour) {
				case "red" -> "bad";
				case "yellow" -> "warn";
				case "gray" -> isPlannedWork ? "" : "notice";
				default -> throw new IllegalStateException("The overview has no colour " + this.colour);
			};
		}

	}

}
