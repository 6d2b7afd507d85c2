/**
 * Keeps the starter's Jackson 2 from taking over Hibernate's JSON columns unnoticed.
 * Hibernate finds {@code JsonMapperCheck} as a Java service. This package is internal.
 */
@NullMarked
package io.roster.discovery.spring.hibernate;

import org.jspecify.annotations.NullMarked;
