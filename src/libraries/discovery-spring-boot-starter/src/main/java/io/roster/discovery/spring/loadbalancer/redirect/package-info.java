/**
 * Lets an adapter follow a redirect as a separate request, so that another server's
 * failure does not count against the instance. Begin with {@code Redirect}. This package
 * is internal.
 */
@NullMarked
package io.roster.discovery.spring.loadbalancer.redirect;

import org.jspecify.annotations.NullMarked;
