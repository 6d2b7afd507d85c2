package io.roster.discovery.spring.loadbalancer;

import java.util.List;
import java.util.stream.Stream;

import io.roster.discovery.spring.calls.CalledServices;
import org.mockito.Mockito;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.context.annotation.Bean;

/**
 * Records each result that the real {@link CalledServices} gets. A report has only
 * shares.
 */
class FinalResults {

	static final String RECORDED = "spring.main.sources=" + FinalResults.class.getName();

	@Bean
	CalledServices calledServices() {
		return Mockito.spy(new CalledServices(System::nanoTime));
	}

	/** Returns the results of a service, such as "failed 503". */
	static List<String> of(Callers callers, String service) {
		return Stream.of(callers.consumer(), callers.webMvcGateway(), callers.webFluxGateway())
			.flatMap((caller) -> Mockito.mockingDetails(caller.getBean(CalledServices.class)).getInvocations().stream())
			.filter((call) -> call.getMethod().getName().equals("recordResult"))
			.filter((call) -> call.getArgument(0, ServiceInstance.class).getServiceId().equals(service))
			.map((call) -> (call.getArgument(1, Boolean.class) ? "failed " : "ok ") + call.getArgument(2))
			.toList();
	}

}
