package io.roster.discovery.spring.clientfactory;

import org.springframework.boot.autoconfigure.AutoConfiguration;

/**
 * Configures nothing. Applications that were written for 0.1.0-preview.5 may exclude this
 * class to get Spring Cloud's {@code LoadBalancerClientFactory}, and Spring Boot only
 * accepts the exclusion of a registered auto-configuration.
 */
@AutoConfiguration
public final class ClientFactoryAutoConfiguration {

}
