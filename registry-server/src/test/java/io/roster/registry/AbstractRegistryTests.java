package io.roster.registry;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * One application and one ensemble for all tests that extend this. Each test uses a
 * service of its own. Some tests count open streams or watches. So these classes run one
 * after the other, beside those with applications of their own.
 */
@Execution(ExecutionMode.SAME_THREAD)
public abstract class AbstractRegistryTests extends AbstractServerTests {

}
