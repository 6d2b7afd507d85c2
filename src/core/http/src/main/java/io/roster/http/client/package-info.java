/**
 * Calls other servers, such as the issuer of tokens, with the certificates of an SSL
 * bundle, and parses their event streams. Begin with {@code BundleHttpClient}.
 */
@NullMarked
package io.roster.http.client;

import org.jspecify.annotations.NullMarked;
