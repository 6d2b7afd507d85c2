package io.roster.registry.instances.registration;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class RegistrationRecordTests {

	/** Replicas of other versions read and write the same records. */
	@ParameterizedTest
	@ValueSource(strings = { """
			{"ttlMs":30000,"principal":null}""", """
			{"ttlMs":90000,"principal":"billing","client":{"status":"UP","override":null,"metadata":{"zone":"a"},\
			"fields":{"app":"BIKES"}}}""", """
			{"ttlMs":90000,"principal":null,"client":{"status":"UP","override":"DRAINING","metadata":{"zone":"a"},\
			"fields":{"app":"BIKES"},"edits":{"weight":"5","zone":null},"away":true}}""", """
			{"ttlMs":90000,"principal":null,"client":{"status":"UP","override":"DRAINING","metadata":{},"fields":{},\
			"away":true},"former":{"address":{"service":"maps","host":"10.0.0.7","port":80},"principal":"billing",\
			"principalType":"key"}}""", """
			{"ttlMs":90000,"principal":null,"client":{"status":"UP","override":"OUT_OF_SERVICE","metadata":{},\
			"fields":{"app":"BIKES"},"overrideText":"DOWN"}}""", """
			{"ttlMs":90000,"principal":null,"client":{"status":"OUT_OF_SERVICE","override":null,"metadata":{},\
			"fields":{},"checks":[{"id":"check","name":"check","state":"CRITICAL","output":"","reports":0,"ttlMs":0,\
			"removalMs":10000,"probe":{"address":"127.0.0.1","port":9001,"secure":false,"path":"/health",\
			"method":"GET","headers":{},"intervalMs":10000,"timeoutMs":5000,"successes":1,"failures":1}}]}}""" })
	void theFormatOfRecordsStays(String json) {
		RegistrationRecord record = Objects
			.requireNonNull(RegistrationRecord.read(json.getBytes(StandardCharsets.UTF_8)));
		assertThat(new String(record.bytes(), StandardCharsets.UTF_8)).isEqualTo(json);
	}

}
