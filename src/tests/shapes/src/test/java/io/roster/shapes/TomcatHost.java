package io.roster.shapes;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.catalina.Context;
import org.apache.catalina.Host;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.core.JreMemoryLeakPreventionListener;
import org.apache.catalina.core.ThreadLocalLeakPreventionListener;
import org.apache.catalina.startup.Tomcat;

/**
 * A Tomcat that has neither Spring nor Roster, and deploys a WAR with its own class
 * loader. {@code DELETE /host/war} undeploys the WAR, and {@code GET /host/war} lists
 * what is left of it.
 */
final class TomcatHost extends HttpServlet {

	static final List<String> JVM_OPTIONS = List.of(
			// As in Tomcat's start script.
			"-Djava.util.logging.manager=org.apache.juli.ClassLoaderLogManager",
			"--add-opens=java.base/java.lang=ALL-UNNAMED", "--add-opens=java.base/java.io=ALL-UNNAMED",
			"--add-opens=java.base/java.util=ALL-UNNAMED", "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
			"--add-opens=java.rmi/sun.rmi.transport=ALL-UNNAMED",
			// Otherwise the log ends before the application stops.
			"-DlogbackDisableServletContainerInitializer=true",
			// Otherwise soft references keep a class loader until memory is short.
			"-XX:SoftRefLRUPolicyMSPerMB=0");

	private final Host host;

	private volatile WeakReference<ClassLoader> classLoader = new WeakReference<>(null);

	private TomcatHost(Host host) {
		this.host = host;
	}

	public static void main(String[] arguments) throws IOException, LifecycleException {
		Path base = Path.of("tomcat").toAbsolutePath();
		Files.createDirectories(base.resolve("webapps"));
		Tomcat tomcat = new Tomcat();
		tomcat.setBaseDir(base.toString());
		tomcat.setPort(0);
		tomcat.getConnector().setProperty("address", "127.0.0.1");
		tomcat.setAddDefaultWebXmlToWebapp(false);
		// Tomcat's own server.xml has these two.
		tomcat.getServer().addLifecycleListener(new JreMemoryLeakPreventionListener());
		tomcat.getServer().addLifecycleListener(new ThreadLocalLeakPreventionListener());
		Tomcat.addServlet(tomcat.addContext("/host", null), "host", new TomcatHost(tomcat.getHost()))
			.addMapping("/war");
		tomcat.start();
		System.setProperty("spring.cloud.zookeeper.discovery.instance-port",
				String.valueOf(tomcat.getConnector().getLocalPort()));
		tomcat.addWebapp("", arguments[0]);
		tomcat.getServer().await();
	}

	@Override
	protected void doDelete(HttpServletRequest request, HttpServletResponse response) {
		Context war = (Context) this.host.findChild("");
		this.classLoader = new WeakReference<>(war.getLoader().getClassLoader());
		this.host.removeChild(war);
	}

	@Override
	protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
		for (Thread thread : Thread.getAllStackTraces().keySet()) {
			if (isOfRosterOrOfTheWar(thread)) {
				response.getWriter().println("the thread " + thread.getName());
			}
		}
		System.gc();
		if (this.classLoader.get() != null) {
			response.getWriter().println("the class loader");
		}
	}

	private boolean isOfRosterOrOfTheWar(Thread thread) {
		ClassLoader war = this.classLoader.get();
		return thread.getName().startsWith("roster-") || (war != null && thread.getContextClassLoader() == war);
	}

}
