/**
 * Calls other servers, such as the issuer of tokens, with the certificates of an SSL
 * bundle. Begin with {@code BundleHttpClient}.
 */
@NullMarked
package io.roster.http.client;

import org.jspecify.annotations.NullMarked;
