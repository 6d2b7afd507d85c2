package io.roster.lockservice;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/**
 * Main class of the lock service, which offers locks with leases and fencing tokens over
 * REST.
 */
@SpringBootApplication
@ConfigurationPropertiesScan
public class LockServiceApplication {

	/**
	 * Starts the application.
	 * @param args command line properties
	 */
	public static void main(String[] args) {
		SpringApplication.run(LockServiceApplication.class, args);
	}

}
