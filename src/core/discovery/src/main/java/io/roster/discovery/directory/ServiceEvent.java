package io.roster.discovery.directory;

import io.roster.discovery.Instance;

/**
 * A change to a service, delivered to a {@link ServiceListener}. The events of a service
 * are delivered in the order of ZooKeeper's transactions.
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
	 * Event that contains the complete instance list of a service. This is the first
	 * event of each subscription.
	 *
	 * @param list the instance list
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
	 * Event for an instance that has been added to the list.
	 *
	 * @param revision the new revision
	 * @param instance the new instance
	 */
	record Added(String revision, Instance instance) implements ServiceEvent {

		@Override
		public String service() {
			return this.instance.name();
		}

	}

	/**
	 * Event for an instance whose data has changed, for example its status.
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
	 * Event for an instance that has been removed from the list.
	 *
	 * @param revision the new revision
	 * @param instance the last known state of the instance
	 */
	record Removed(String revision, Instance instance) implements ServiceEvent {

		@Override
		public String service() {
			return this.instance.name();
		}

	}

}
