package com.example.bikes;

import io.roster.locks.client.LockTimeoutException;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

@RestControllerAdvice
class BusyLockAdvice {

	@ExceptionHandler(LockTimeoutException.class)
	ProblemDetail busy() {
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "In use. Try again later.");
	}

}
