package com.example.bikes;

import com.example.bikes.api.BikesGrpc;
import com.example.bikes.api.BikesReply;
import com.example.bikes.api.BikesRequest;
import io.grpc.stub.StreamObserver;

import org.springframework.stereotype.Service;

@Service
class BikesService extends BikesGrpc.BikesImplBase {

	@Override
	public void list(BikesRequest request, StreamObserver<BikesReply> replies) {
		replies.onNext(BikesReply.newBuilder().addModels("City").addModels("Cargo").build());
		replies.onCompleted();
	}

}
