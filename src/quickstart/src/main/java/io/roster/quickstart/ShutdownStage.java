package io.roster.quickstart;

/**
 * The stages in which the demo's processes are stopped. Each process stops before the
 * processes that it depends on.
 */
enum ShutdownStage {

	/**
	 * The client applications, demo-consumer and demo-bikesvc.
	 */
	CALLERS,

	/**
	 * The services, registry-server and lock-service.
	 */
	SERVICES,

	/**
	 * The ZooKeeper members.
	 */
	ENSEMBLE

}
