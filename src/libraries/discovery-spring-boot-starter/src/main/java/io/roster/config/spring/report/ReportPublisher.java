package io.roster.config.spring.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.roster.discovery.ReportNode;
import org.apache.curator.framework.CuratorFramework;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Publishes one report for an instance. In a hierarchy of application contexts, each
 * context has its own import, and passes its part to the publisher of the outermost
 * context that has the same application name and ensemble.
 */
public final class ReportPublisher {

	/** The name under which a context has its publisher. */
	public static final String BEAN_NAME = "rosterConfigReport";

	private final ConfigurableApplicationContext owner;

	private final String connectString;

	private final ReportNode node;

	private final Map<ConfigurableApplicationContext, ContextReport> parts = new LinkedHashMap<>();

	/** The session in which the owner has read its values. */
	private long ownerSession;

	/** Whether a child context takes changes that no part of the report knows of. */
	private boolean unchecked;

	public ReportPublisher(ConfigurableApplicationContext owner, CuratorFramework client) {
		this.owner = owner;
		this.connectString = client.getZookeeperClient().getCurrentConnectionString();
		this.node = new ReportNode(client);
	}

	/**
	 * Returns a number that identifies the current session of the owner's client.
	 */
	public long session() {
		return this.node.session();
	}

	/**
	 * Publishes the owner's part of the report in the background.
	 * @param session the {@linkplain #session() session} in which the values were read
	 */
	public void publish(UsageReport usage, MissedValues missed, long session) {
		ContextReport part = usage.evaluate();
		outermost().update(this.owner, part.withMissed(missed.findUntaken(part)), session);
	}

	/**
	 * Takes the part of the owner, which is closing, out of its parent's report.
	 */
	public void withdraw() {
		outermost().write();
	}

	/**
	 * Stops the parents of a context from reporting on the instance's values, because
	 * that context has no import, and takes changes on its own.
	 */
	public static void markParentsUnchecked(ApplicationContext context) {
		for (ApplicationContext parent = context.getParent(); parent != null; parent = parent.getParent()) {
			if (parent.containsLocalBean(BEAN_NAME)) {
				parent.getBean(BEAN_NAME, ReportPublisher.class).markUnchecked();
			}
		}
	}

	private synchronized void markUnchecked() {
		this.unchecked = true;
		write();
	}

	private ReportPublisher outermost() {
		ReportPublisher outermost = this;
		for (ApplicationContext parent = this.owner.getParent(); parent != null; parent = parent.getParent()) {
			boolean isActive = parent instanceof ConfigurableApplicationContext context && !context.isClosed();
			if (isActive && parent.containsLocalBean(BEAN_NAME)) {
				ReportPublisher other = parent.getBean(BEAN_NAME, ReportPublisher.class);
				if (other.application().equals(application()) && other.connectString.equals(this.connectString)) {
					outermost = other;
				}
			}
		}
		return outermost;
	}

	private String application() {
		return UsageReport.applicationName(this.owner.getEnvironment());
	}

	private synchronized void update(ConfigurableApplicationContext context, ContextReport part, long session) {
		this.parts.put(context, part);
		if (context.equals(this.owner)) {
			this.ownerSession = session;
		}
		write();
	}

	private synchronized void write() {
		this.parts.keySet().removeIf(ConfigurableApplicationContext::isClosed);
		if (!this.parts.isEmpty() && !this.owner.isClosed()) {
			CombinedReport report = new CombinedReport(application(), List.copyOf(this.parts.values()));
			String json = this.unchecked ? report.toJsonWithoutImports() : report.toJson();
			// A parent's runner can start a child before the parent is ready.
			long session = this.parts.containsKey(this.owner) ? this.ownerSession : this.node.session();
			this.node.publish(json, () -> json, session);
		}
	}

}
