package io.roster.lockservice.api;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import io.swagger.v3.oas.annotations.headers.Header;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.ExampleObject;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;

/**
 * OpenAPI annotations for the responses that several operations share.
 */
interface SharedResponses {

	/**
	 * Documents the 400 and 403 responses of every lease operation.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@ApiResponse(responseCode = "400", description = "A field is invalid. Nothing was changed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(LeaseApi.INVALID)))
	@ApiResponse(responseCode = "403", description = "The lease belongs to another principal. Nothing was changed.",
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(LeaseApi.NOT_YOURS)))
	@interface LeaseRefused {

	}

	/**
	 * Documents the 503 response of an operation that needs ZooKeeper.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@ApiResponse(responseCode = "503",
			description = "The replica has no connection to a ZooKeeper quorum, or got no answer in time. Repeat the "
					+ "same call after the time in the header Retry-After.",
			headers = @Header(name = "Retry-After", description = "The number of seconds to wait before the next call.",
					schema = @Schema(type = "integer")),
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(LeaseApi.UNAVAILABLE)))
	@interface Unavailable {

	}

	/**
	 * Documents the 503 response of an operation that only needs the in-memory queues.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@ApiResponse(responseCode = "503",
			description = "The replica has not read the queues yet. Repeat the same call "
					+ "after the time in the header Retry-After.",
			headers = @Header(name = "Retry-After", description = "The number of seconds to wait before the next call.",
					schema = @Schema(type = "integer")),
			content = @Content(mediaType = "application/problem+json", examples = @ExampleObject(LeaseApi.UNAVAILABLE)))
	@interface NotReadYet {

	}

	/**
	 * Documents the response to a successful release.
	 */
	@Retention(RetentionPolicy.RUNTIME)
	@ApiResponse(responseCode = "200", description = "The lease has ended, by this call (RELEASED) or before (GONE).",
			content = @Content(mediaType = "application/json",
					schema = @Schema(implementation = LeaseResponses.Released.class),
					examples = @ExampleObject("{\"state\":\"RELEASED\"}")))
	@interface Released {

	}

}
