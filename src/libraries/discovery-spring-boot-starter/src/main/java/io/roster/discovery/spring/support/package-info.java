/**
 * Keeps the starter from harming its application: a warning never fails it
 * ({@code Warnings}), and each wait has a limit ({@code Futures}). Begin with
 * {@code Warnings}. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.support;

import org.jspecify.annotations.NullMarked;
