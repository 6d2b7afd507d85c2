package io.roster.lockservice.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.swagger.v3.oas.annotations.Parameter;

/**
 * Annotation that documents the path variable with the lease id in the OpenAPI document.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Parameter(description = "The id of the lease: a UUID that the client creates for each acquisition.",
		example = "5f0c7c2e-8f3b-4a53-9c0e-6a2f6f1f3f11")
@interface LeaseId {

}
