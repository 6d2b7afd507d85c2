package com.example.shop;

import java.io.IOException;
import java.nio.file.Path;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.web.client.RestClient;

/** Starts, exercises its features, stops, and writes a {@link Report}. */
@SpringBootApplication
@EnableAsync
@EnableScheduling
public class ShopApplication {

	public static void main(String[] args) throws IOException {
		Report report = new Report();
		try (ConfigurableApplicationContext context = SpringApplication.run(ShopApplication.class, args)) {
			new Structure(context, report).record();
			new Behaviour(context, report).recordAndClose();
		}
		report.write(Path.of(args[0]));
	}

	@Bean
	ClientHttpRequestInterceptor apiKey() {
		return (request, body, execution) -> {
			request.getHeaders().set("X-Key", "shop");
			return execution.execute(request, body);
		};
	}

	@Bean
	RestClient payments(RestClient.Builder builder, ClientHttpRequestInterceptor apiKey) {
		return builder.requestInterceptor(apiKey).build();
	}

	@Bean(defaultCandidate = false)
	ThreadPoolTaskExecutor auditExecutor() {
		ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
		executor.setWaitForTasksToCompleteOnShutdown(true);
		executor.setAwaitTerminationSeconds(60);
		return executor;
	}

	@Bean
	DisposableBean auditBuffer(Jobs jobs) {
		return jobs::flush;
	}

}
