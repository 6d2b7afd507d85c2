package io.roster.lockservice.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.swagger.v3.oas.annotations.Parameter;

/**
 * Describes the id of a lease of several locks. The example differs from that of
 * {@link LeaseId}, because each acquisition needs an id of its own.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Parameter(description = "The id of the lease: a UUID that the client creates for each acquisition.",
		example = MultiLeaseId.EXAMPLE)
@interface MultiLeaseId {

	String EXAMPLE = "9d1b6a40-52c7-4e1d-b3a8-7c4e0f2d5a66";

}
