/**
 * The consumer application of the demo. The application calls {@code bikesvc} through the
 * load balancer, lists the instances that it has discovered, and serves a page that shows
 * the requests per instance in real time. Begin with {@code ConsumerApplication}.
 */
@NullMarked
package io.roster.demo.consumer;

import org.jspecify.annotations.NullMarked;
