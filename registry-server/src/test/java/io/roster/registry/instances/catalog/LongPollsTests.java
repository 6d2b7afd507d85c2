package io.roster.registry.instances.catalog;

import org.junit.jupiter.api.Test;

import org.springframework.web.context.request.async.DeferredResult;

import static org.assertj.core.api.Assertions.assertThat;

class LongPollsTests {

	@Test
	void aFailureToCreateTheResponseCompletesTheRequest() {
		DeferredResult<String> result = new DeferredResult<>();
		LongPolls.complete(result, () -> {
			throw new IllegalStateException("it cannot be written");
		});
		assertThat(result.getResult()).isInstanceOf(IllegalStateException.class);
	}

}
