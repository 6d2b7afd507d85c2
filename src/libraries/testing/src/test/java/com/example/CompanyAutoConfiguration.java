package com.example;

import io.roster.locks.spring.LeaderElectionAutoConfiguration;

import org.springframework.boot.autoconfigure.AutoConfiguration;

/**
 * An auto-configuration of a company. Spring Boot sorts auto-configurations by name, and
 * puts those that this one needs before it: the leader elections come first then.
 */
@AutoConfiguration(after = LeaderElectionAutoConfiguration.class)
public class CompanyAutoConfiguration {

}
