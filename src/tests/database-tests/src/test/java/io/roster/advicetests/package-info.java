/**
 * Tests of {@code @WithLock} beside other advice on the same method. Begin with
 * {@code AdviceMatrixTests}.
 */
@NullMarked
package io.roster.advicetests;

import org.jspecify.annotations.NullMarked;
