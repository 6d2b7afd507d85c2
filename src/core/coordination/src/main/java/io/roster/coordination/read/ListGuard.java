package io.roster.coordination.read;

import java.util.function.Function;
import java.util.function.LongSupplier;

import io.roster.coordination.read.LongLists.Verdict;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * Keeps a mirror from requesting a list of children that would break the connection, by
 * acting on the verdicts of {@link LongLists}. Guarded by the mirror's lock.
 */
public final class ListGuard {

	private final LongLists lists;

	private final ReadRetry retry;

	private final ReadLog log;

	private final Function<ZKClientConfig, CuratorFramework> clientFactory;

	/**
	 * Creates the guard of one mirror.
	 * @param clientFactory builds an unstarted client for a measurement
	 */
	public ListGuard(LongSupplier ticker, ReadRetry retry, ReadLog log,
			Function<ZKClientConfig, CuratorFramework> clientFactory) {
		this.lists = new LongLists(ticker);
		this.retry = retry;
		this.log = log;
		this.clientFactory = clientFactory;
	}

	/**
	 * Records that the connection was lost again while only this list was being read.
	 */
	public void suspect(String path) {
		this.lists.suspect(path);
	}

	/**
	 * Forgets the suspects after a complete read.
	 */
	public void clear() {
		this.lists.clear();
	}

	/**
	 * Returns whether a list may be requested now. If not, this method either resumes the
	 * read after a measurement, or ends the watch and delays the next attempt.
	 * @param children the current number of children
	 * @param resume continues the read
	 */
	public boolean mayList(WatchRequests requests, String path, int children, Runnable resume) {
		Verdict verdict = this.lists.check(path, children, requests.maxResponseBytes());
		if (verdict == Verdict.LIST) {
			return true;
		}
		act(verdict, new Listing(requests, path, children, resume));
		return false;
	}

	private void act(Verdict verdict, Listing listing) {
		switch (verdict) {
			case LIST -> listing.resume.run();
			case LIST_UNMEASURED -> {
				this.retry.recordUnmeasuredListing();
				this.log.warnOfUnknownSize(listing.path, listing.children);
				listing.resume.run();
			}
			case MEASURE -> measure(listing);
			case MEASURE_LATER -> {
				this.log.warnOfUnknownSize(listing.path, listing.children);
				skip(listing);
			}
			case TOO_LONG -> {
				this.log.reportTooManyChildren(listing.path, listing.children, listing.buffer());
				skip(listing);
			}
		}
	}

	private void measure(Listing listing) {
		ListMeasurement.start(this.clientFactory, listing.path, listing.buffer(),
				(measurement) -> listing.requests.runAfterEvents(() -> onMeasured(listing, measurement)));
	}

	private void onMeasured(Listing listing, ListMeasurement measurement) {
		act(this.lists.recordMeasurement(listing.path, listing.children, listing.buffer(), measurement), listing);
	}

	private void skip(Listing listing) {
		this.retry.recordSkippedListing();
		listing.requests.fail(Code.CONNECTIONLOSS);
	}

	private record Listing(WatchRequests requests, String path, int children, Runnable resume) {

		int buffer() {
			return this.requests.maxResponseBytes();
		}

	}

}
