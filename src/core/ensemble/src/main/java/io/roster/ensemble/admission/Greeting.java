package io.roster.ensemble.admission;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The report that a member sends to the other members. A greeting is one line of ASCII.
 * Later releases may append further words to it.
 *
 * @param memberId the id of the member
 * @param activity what the member is doing
 * @param content the kind of its data
 * @param installation the {@linkplain InstallationMarks#installationOf installation} that
 * its data belongs to
 */
public record Greeting(int memberId, Activity activity, Content content, long installation) {

	private static final Pattern LINE = Pattern
		.compile("roster-member (\\d{1,3}) (WAITS|RUNS|LEADS) (NONE|NEW|SINGLE|ENSEMBLE) (-?\\d{1,18})(?: .*)?");

	/**
	 * Parses a greeting.
	 * @param line a line without its line break
	 * @return the greeting, or empty if the line is not a valid greeting
	 */
	static Optional<Greeting> parse(String line) {
		Matcher words = LINE.matcher(line);
		if (!words.matches()) {
			return Optional.empty();
		}
		return Optional.of(new Greeting(Integer.parseInt(words.group(1)), Activity.valueOf(words.group(2)),
				Content.valueOf(words.group(3)), Long.parseLong(words.group(4))));
	}

	/**
	 * Formats the greeting as
	 * {@code roster-member <id> <activity> <content> <installation>}, without a line
	 * break.
	 */
	String toLine() {
		return "roster-member " + this.memberId + " " + this.activity + " " + this.content + " " + this.installation;
	}

	/** The activity of a member. */
	public enum Activity {

		/** The member has not started ZooKeeper. */
		WAITS,

		/** The member runs ZooKeeper, and follows or looks for a leader. */
		RUNS,

		/** The member leads a quorum. */
		LEADS

	}

}
