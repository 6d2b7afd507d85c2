/**
 * What the web console needs besides the API. Its pages are in {@code static/}. Begin
 * with {@code ConsoleStreamController}.
 * <p>
 * <b>The console shows the new status.</b>
 * <ol>
 * <li>registry-server has the same lists as the callers. {@code ServicesFeed} sends the
 * instance to the browser, with its {@code StatusSetting}: who has set the status, and
 * why.</li>
 * <li>There, {@code app.js} hands it to {@code model.js}, from which
 * {@code services/services.js} draws the view.</li>
 * </ol>
 */
@NullMarked
package io.roster.registry.console;

import org.jspecify.annotations.NullMarked;
