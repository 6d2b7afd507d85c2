/**
 * Support for {@code spring.config.import=zookeeper:}. The values are read after all
 * configuration files, so any of these files can contain the address of the ensemble.
 * This package is internal.
 * <p>
 * It imports the values, and passes each update to the packages {@code trial},
 * {@code beans} and {@code report}.
 * <p>
 * <b>A pushed value reaches a bean.</b>
 * <ol>
 * <li>At startup, {@code ConfigImportReader} adds the property sources of
 * {@code ImportedValues} to the environment, and {@code FirstRead} finds their values.
 * {@code BeanUses} records each {@code PropertyReader} of a bean. If a reader fails,
 * {@code StartCheck} finds the last good values in the {@code ValueHistory}, if the
 * {@code FallbackRule} allows that.</li>
 * <li>When a znode changes, {@code ConfigUpdates} reads the {@code StoredValues} from
 * {@code ConfigMirrors}. {@code ConfigState} creates a {@code PropertyChange} for each
 * value that differs from the value in use.</li>
 * <li>A {@code ChangeCheck} tries the changes with each affected reader, using
 * {@code BeanCopies} or the annotation values in {@code Injections}. Only the checking
 * thread sees the new values. The changes of one transaction are accepted or refused
 * together. A reader that also fails without the changes causes no refusal: see
 * {@code InconclusiveTrials}.</li>
 * <li>The accepted changes become visible in the environment. {@code Rebinder} sets the
 * changed properties of the {@code RebindableBeans}, and Spring Cloud's refresh scope
 * re-creates its beans.</li>
 * <li>{@code ReportPublisher} writes the {@code UsageReport} for registry-server.</li>
 * </ol>
 */
@NullMarked
package io.roster.config.spring;

import org.jspecify.annotations.NullMarked;
