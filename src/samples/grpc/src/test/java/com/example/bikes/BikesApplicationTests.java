package com.example.bikes;

import java.util.concurrent.TimeUnit;

import com.example.bikes.api.BikesGrpc;
import com.example.bikes.api.BikesReply;
import com.example.bikes.api.BikesRequest;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest(properties = "spring.grpc.server.port=0")
@EmbeddedRoster
class BikesApplicationTests {

	@Test
	void isFoundByItsName(@Autowired BikesGrpc.BikesBlockingStub bikes) {
		BikesReply reply = bikes.withWaitForReady()
			.withDeadlineAfter(30, TimeUnit.SECONDS)
			.list(BikesRequest.getDefaultInstance());
		assertThat(reply.getModelsList()).containsExactly("City", "Cargo");
	}

}
