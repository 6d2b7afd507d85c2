package io.roster.http.problem;

import java.net.URI;
import java.util.Locale;

import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/**
 * A type of error, implemented by an enum constant. The constant's name is part of the
 * API: {@code NOT_FOUND} has the type {@code urn:roster:problem:not-found}.
 */
public interface ProblemType {

	/**
	 * Returns the name of the enum constant.
	 * @return the name in upper case, with underscores
	 */
	String name();

	/**
	 * Returns the attributes shared by all problems of this type.
	 * @return the status, the title and the advice
	 */
	Text text();

	/**
	 * Creates a problem of this type whose detail is only the advice.
	 * @return the response body
	 */
	default ProblemDetail detail() {
		return describe(text().status(), name(), text().title(), text().advice());
	}

	/**
	 * Creates a problem of this type whose detail is the given reason followed by the
	 * advice. A period is added to a reason that lacks one.
	 * @param reason a sentence that states what is wrong
	 * @return the response body
	 */
	default ProblemDetail because(String reason) {
		String separator = reason.endsWith(".") ? " " : ". ";
		return describe(text().status(), name(), text().title(), reason + separator + text().advice());
	}

	/**
	 * Creates a problem of this type with the given reason and an additional
	 * machine-readable member.
	 * @param reason a sentence that states what is wrong
	 * @param member the name of the member
	 * @param value the value of the member
	 * @return the response body
	 */
	default ProblemDetail because(String reason, String member, Object value) {
		ProblemDetail problem = because(reason);
		problem.setProperty(member, value);
		return problem;
	}

	/**
	 * Creates an exception that aborts the request with a problem of this type.
	 * @param reason a sentence that states what is wrong
	 * @return the exception to throw
	 */
	default ProblemException exception(String reason) {
		return new ProblemException(because(reason));
	}

	/**
	 * Creates a problem whose {@linkplain #uri type} is derived from the given name.
	 */
	static ProblemDetail describe(HttpStatus status, String name, String title, @Nullable String detail) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, detail);
		problem.setType(uri(name));
		problem.setTitle(title);
		return problem;
	}

	/**
	 * Returns the type URI for a name such as {@code NOT_FOUND} or {@code not-found}.
	 */
	static URI uri(String name) {
		return URI.create("urn:roster:problem:" + name.toLowerCase(Locale.ROOT).replace('_', '-'));
	}

	/**
	 * The attributes shared by all problems of one type.
	 *
	 * @param status the HTTP status
	 * @param title a short summary of the problem
	 * @param advice one or more sentences that explain what the client can do
	 */
	record Text(HttpStatus status, String title, String advice) {
	}

}
