package io.roster.acceptance.upgrade;

import java.nio.file.Path;

import io.roster.acceptance.RunningApplication;
import io.roster.http.openapi.ReleasedLines;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script for the command of the last release works with this build's command. */
@Tag("upgrade")
class ReleasedCommandIT {

	@TempDir
	private Path temporary;

	@Test
	void optionsExitCodesAndFieldsStay() throws Exception {
		try (RunningApplication server = DataFolder.withUser(this.temporary.resolve("data"))
			.serve(Build.present(), this.temporary)) {
			RosterCommand roster = new RosterCommand(Build.present(), server.uri(""), this.temporary);
			ReleasedLines.verify("roster-help.txt", HelpLines.of(roster));
			ReleasedLines.verify("roster-script.txt", ScriptLines.of(roster, server));
		}
	}

}
