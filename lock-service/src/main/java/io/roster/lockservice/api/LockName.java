package io.roster.lockservice.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.swagger.v3.oas.annotations.Parameter;

/**
 * Annotation that documents the path variable with the lock name in the OpenAPI document.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Parameter(
		description = "The name of the lock, percent-encoded: 1 to 200 characters, in Unicode form NFC, without "
				+ "invisible characters. Answers show / as %2F, which counts as three characters.",
		example = "invoice-42")
@interface LockName {

}
