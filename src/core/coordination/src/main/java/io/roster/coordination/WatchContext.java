package io.roster.coordination;

import io.roster.coordination.connection.Elections;
import io.roster.coordination.read.LastContact;
import io.roster.coordination.read.ListGuard;
import io.roster.coordination.read.ReadBatches;
import io.roster.coordination.read.ReadLog;

/**
 * The parts of a mirror that outlast a connection. The mirror passes them to each new
 * {@link Watch}. None of them knows the mirror or the watch.
 */
record WatchContext(NodeSelection selection, MirrorContent content, LastContact lastContact,
		PublicationDelays publicationDelays, ReadBatches batches, ListGuard listGuard, ReadLog log,
		Elections elections) {
}
