package io.roster.demo.bikesvc;

import java.net.InetAddress;
import java.time.Clock;

import io.roster.fencing.FencingGuard;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * The bike rental service of the demo.
 */
@SpringBootApplication
@ConfigurationPropertiesScan
@EnableScheduling
public class BikesvcApplication {

	/**
	 * Starts the application. First sets system properties that bind H2 to loopback,
	 * unless another address is set, and make the pool validate each connection before
	 * use.
	 * @param args command line properties
	 */
	public static void main(String[] args) {
		// H2 opens a port if several instances share one database file (AUTO_SERVER). By
		// default, it would listen on all network interfaces.
		System.getProperties().putIfAbsent("h2.bindAddress", InetAddress.getLoopbackAddress().getHostAddress());
		// Validate every connection before it is used, because the instance that served
		// the database may have stopped.
		System.setProperty("com.zaxxer.hikari.aliveBypassWindowMs", "0");
		SpringApplication.run(BikesvcApplication.class, args);
	}

	@Bean
	FencingGuard fencingGuard() {
		return new FencingGuard();
	}

	@Bean
	Sickness sickness() {
		return new Sickness(System::nanoTime);
	}

	/**
	 * Returns the system clock in UTC.
	 */
	@Bean
	Clock clock() {
		return Clock.systemUTC();
	}

}
