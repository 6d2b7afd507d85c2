package io.roster.http.problem;

import java.net.URI;
import java.util.Locale;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;

/**
 * One kind of error, a constant of an enum. The name of the constant is part of the API:
 * {@code urn:roster:problem:not-found} is the type of {@code NOT_FOUND}.
 */
public interface ProblemType {

	/**
	 * The name, as every constant of an enum has one.
	 * @return the name in capitals, with underscores
	 */
	String name();

	/**
	 * What all errors of this kind have in common.
	 * @return the status, the title and the advice
	 */
	Text text();

	/**
	 * This kind of error, with the advice alone.
	 * @return the body of the answer
	 */
	default ProblemDetail detail() {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(text().status(), text().advice());
		problem.setType(URI.create("urn:roster:problem:" + name().toLowerCase(Locale.ROOT).replace('_', '-')));
		problem.setTitle(text().title());
		return problem;
	}

	/**
	 * This kind of error, with what is wrong this time before the advice.
	 * @param fact what is wrong, as a sentence
	 * @return the body of the answer
	 */
	default ProblemDetail because(String fact) {
		ProblemDetail problem = detail();
		problem.setDetail(fact + (fact.endsWith(".") ? " " : ". ") + text().advice());
		return problem;
	}

	/**
	 * Ends a call with this kind of error.
	 * @param fact what is wrong, as a sentence
	 * @return the exception, to be thrown
	 */
	default ProblemException exception(String fact) {
		return new ProblemException(because(fact));
	}

	/**
	 * What all errors of one kind have in common.
	 *
	 * @param status the HTTP status
	 * @param title what is wrong, in a few words
	 * @param advice what the client can do, as sentences
	 */
	record Text(HttpStatus status, String title, String advice) {
	}

}
