package io.roster.quickstart;

import java.nio.file.Path;

/**
 * The options of the command line.
 *
 * @param folder where the demo keeps its data and logs
 * @param home the project's folder, in which the applications have been built
 * @param portOffset added to every port
 * @param freePorts whether to take any free ports instead
 * @param bikesvcs how many instances of demo-bikesvc to start
 * @param archiveClasses whether to prepare a faster start of the next demo
 */
record Options(Path folder, Path home, int portOffset, boolean freePorts, int bikesvcs, boolean archiveClasses) {

	static final int MAX_BIKESVCS = 9;

	/**
	 * Returns randomly chosen free ports if requested, and otherwise the standard ports
	 * plus the offset.
	 */
	Ports ports() {
		if (this.freePorts) {
			return Ports.free(this.bikesvcs);
		}
		return Ports.standard(this.bikesvcs, this.portOffset);
	}

}
