/**
 * Service discovery in a Spring Boot application. This package binds properties and
 * beans, follows the readiness and the shutdown of the application, and provides the
 * instances for Spring Cloud's {@code DiscoveryClient} and load balancer. Begin with
 * {@code RosterDiscoveryAutoConfiguration}.
 * <p>
 * The rules of registrations and lists belong in {@code io.roster.discovery}.
 * <p>
 * <b>The first request for a service reads its znodes.</b>
 * <ol>
 * <li>If the application has not called a service yet, {@code NodeSelection} keeps only
 * the names of its znodes. {@code OnDemandServices} has the names of these services.</li>
 * <li>At the first request, {@code ServiceLookup} asks the {@code Directory} to read the
 * service, and waits. A service without instances is not read. So its first znode is kept
 * as a name, too, and the next request reads it.</li>
 * <li>The {@code Directory} asks each {@code SubtreeMirror}. Its {@code SubtreeWatch}
 * starts a {@code SubtreeReader}, which reads the znodes of the service.</li>
 * <li>When all mirrors have read the service, {@code IndexBuilder} lists its instances,
 * and the request goes on.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.spring;

import org.jspecify.annotations.NullMarked;
