package io.roster.ensemble.admission;

/**
 * A description of the data in a member's directory.
 *
 * @param content the kind of data
 * @param installation the {@linkplain InstallationMarks#installationOf installation} that
 * the data belongs to
 * @param isUsed whether anything was stored besides what a start creates
 */
public record MemberData(Content content, long installation, boolean isUsed) {

	/** A directory without a database. */
	public static final MemberData NONE = new MemberData(Content.NONE, InstallationMarks.NO_INSTALLATION, false);

}
