package io.roster.registry.shared.problem;

import java.util.concurrent.TimeoutException;

import io.roster.http.problem.ProblemException;
import org.apache.zookeeper.KeeperException;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Controller advice that translates ZooKeeper errors and timeouts into problem responses.
 */
@RestControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
class EnsembleProblems {

	/**
	 * Responds with the problem that matches ZooKeeper's error code: a missing or
	 * existing znode, remaining children, a stale version, an ephemeral parent, a denying
	 * ACL or an exceeded quota. A lost connection, a lost session or a timeout is
	 * reported as an unreachable ensemble, and any other code as an internal error.
	 */
	@ExceptionHandler
	ResponseEntity<Object> onRefusal(KeeperException ex, HttpMethod method) {
		String path = "'" + ex.getPath() + "' ";
		ProblemException problem = switch (ex.code()) {
			case NONODE -> Problem.NO_SUCH_ZNODE.exception(path + "is not there, or has no parent.");
			case NODEEXISTS -> Problem.ZNODE_EXISTS.exception(path + "is there already.");
			case NOTEMPTY -> Problem.ZNODE_HAS_CHILDREN.exception(path + "has children.");
			case BADVERSION -> Problem.STALE_VERSION.exception(path + "has another version by now.");
			case NOCHILDRENFOREPHEMERALS ->
				Problem.EPHEMERAL_PARENT.exception(path + "would be a child of an ephemeral znode.");
			case NOAUTH ->
				Problem.NOT_PERMITTED.exception(path + "or its parent has an ACL that keeps this server out.");
			case QUOTAEXCEEDED -> new ProblemException(Problem.quotaExceeded(ex));
			case CONNECTIONLOSS, SESSIONEXPIRED, SESSIONMOVED, REQUESTTIMEOUT ->
				unreachable("The connection was lost", method);
			case OPERATIONTIMEOUT -> unreachable("There was no answer in time", method);
			default -> Problem.INTERNAL_ERROR.exception("The ensemble answered " + ex.code() + ".");
		};
		return problem.toResponse();
	}

	/**
	 * Responds to a timeout with the problem for an unreachable ensemble (503).
	 */
	@ExceptionHandler
	ResponseEntity<Object> onTimeout(TimeoutException ex, HttpMethod method) {
		return onRefusal(new KeeperException.OperationTimeoutException(), method);
	}

	private static ProblemException unreachable(String fact, HttpMethod method) {
		boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
		String result = reads ? "; nothing was read." : "; whether the change was made is not known.";
		return new ProblemException(Problem.ENSEMBLE_UNREACHABLE.because(fact + result), 1);
	}

}
