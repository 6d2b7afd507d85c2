/**
 * The values of {@code spring.config.import=zookeeper:}. They are read after all
 * configuration files, so the address of the ensemble can be in any of these.
 * <p>
 * <b>A pushed value reaches a bean.</b>
 * <ol>
 * <li>At the start, {@code ConfigImportReader} puts the sources of {@code ImportedValues}
 * into the environment. {@code BeanUses} notes each {@code PropertyReader} of a bean. If
 * one fails, {@code StartCheck} finds the last good values in the
 * {@code ValueHistory}.</li>
 * <li>A znode changes. {@code ConfigUpdates} takes the {@code StoredValues} from
 * {@code ConfigMirrors}, and {@code ImportedConfig} makes a {@code Change} of each that
 * is not in use.</li>
 * <li>A {@code ChangeCheck} checks the changes with each use that reads them: with
 * {@code BeanCopies}, or with the texts of {@code Injections}. Only its thread sees the
 * new values. What one transaction wrote is taken whole, or refused. A use that also
 * fails without the changes refuses nothing: see {@code InconclusiveTrials}.</li>
 * <li>The environment gets the rest. {@code Rebinder} sets the changed properties of
 * mutable beans, and Spring Cloud's refresh scope makes its beans anew.</li>
 * <li>{@code ReportNode} writes the {@code UsageReport} for registry-server.</li>
 * </ol>
 */
@NullMarked
package io.roster.config.spring;

import org.jspecify.annotations.NullMarked;
