/**
 * Keeps a request in its lane, from the server to the clients of one application.
 * <p>
 * <b>A request passes through a lane.</b>
 * <ol>
 * <li>{@code LaneFilter} or {@code LaneHandler} asks {@code LaneEntry} for the lane. At a
 * gateway, it drops a lane that is not allowed, and draws by the {@code Shares}. The
 * header of the request is corrected before a tracer or a route reads it.</li>
 * <li>{@code CurrentLane} keeps the lane on the thread, or in Reactor's context.
 * {@code AsyncLanes}, {@code BreakerLanes} and {@code ChainInLane} carry it to other
 * threads. {@code Resilience4jLanes} and {@code CacheLanes} keep its failures and answers
 * from normal requests.</li>
 * <li>A client, such as {@code FailoverInterceptor}, writes the lane into the
 * {@code Baggage} of its call.</li>
 * <li>{@code LeastRequestsLoadBalancer} reads only this header. It chooses a usable
 * instance of the lane, and otherwise a normal one.</li>
 * </ol>
 */
@NullMarked
package io.roster.discovery.spring.lane;

import org.jspecify.annotations.NullMarked;
