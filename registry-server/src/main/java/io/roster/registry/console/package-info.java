/**
 * The endpoints that the web console needs in addition to the public API. The console's
 * pages are in {@code static/}. Begin with {@code ConsoleStreamController}.
 * <p>
 * <b>The console shows the new status.</b>
 * <ol>
 * <li>registry-server has the same instance lists as the callers. {@code ServicesFeed}
 * sends the instance to the browser with its {@code StatusSetting}, which records who set
 * the status and why.</li>
 * <li>In the browser, {@code live.js} receives the event, and {@code app.js} passes it to
 * {@code model.js}. From that data, {@code services/services.js} renders the view, and
 * {@code services/instances.js} its table of instances.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.console;

import org.jspecify.annotations.NullMarked;
