package io.roster.discovery.directory;

import io.roster.discovery.Instance;

/**
 * A change of one service, for a {@link ServiceListener}. The events of a service come in
 * the order of ZooKeeper's transactions.
 */
public sealed interface ServiceEvent {

	/**
	 * Returns the name of the service.
	 * @return the name
	 */
	String service();

	/**
	 * Returns the revision of the list that already contains this change.
	 * @return the revision, as in {@link ServiceList#revision()}
	 */
	String revision();

	/**
	 * The whole list. This is the first event of each subscription.
	 *
	 * @param list the list
	 */
	record Snapshot(ServiceList list) implements ServiceEvent {

		@Override
		public String service() {
			return this.list.name();
		}

		@Override
		public String revision() {
			return this.list.revision();
		}

	}

	/**
	 * A new instance.
	 *
	 * @param revision the new revision
	 * @param instance the instance
	 */
	record Added(String revision, Instance instance) implements ServiceEvent {

		@Override
		public String service() {
			return this.instance.name();
		}

	}

	/**
	 * An instance has new data, for example another status.
	 *
	 * @param revision the new revision
	 * @param before the instance before the change
	 * @param after the instance after the change
	 */
	record Updated(String revision, Instance before, Instance after) implements ServiceEvent {

		@Override
		public String service() {
			return this.after.name();
		}

	}

	/**
	 * An instance has left the list.
	 *
	 * @param revision the new revision
	 * @param instance the instance as it was last known
	 */
	record Removed(String revision, Instance instance) implements ServiceEvent {

		@Override
		public String service() {
			return this.instance.name();
		}

	}

}
