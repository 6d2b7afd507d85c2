package io.roster.demo.bikesvc;

import java.net.InetAddress;
import java.time.Clock;

import io.roster.fencing.FencingGuard;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Bean;

/**
 * The demo's service.
 */
@SpringBootApplication
@ConfigurationPropertiesScan
public class BikesvcApplication {

	/**
	 * Starts the application.
	 * @param args command line properties
	 */
	public static void main(String[] args) {
		// Where H2 listens if several instances share one database file (AUTO_SERVER).
		// By default, H2 would listen everywhere.
		System.getProperties().putIfAbsent("h2.bindAddress", InetAddress.getLoopbackAddress().getHostAddress());
		// Test every connection before its use. The instance that served the database may
		// have ended.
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

	@Bean
	Clock clock() {
		return Clock.systemUTC();
	}

}
