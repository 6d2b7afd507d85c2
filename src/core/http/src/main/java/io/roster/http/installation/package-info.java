/**
 * The name of the installation, which both services state in their responses. Begin with
 * {@code InstallationAutoConfiguration}.
 */
@NullMarked
package io.roster.http.installation;

import org.jspecify.annotations.NullMarked;
