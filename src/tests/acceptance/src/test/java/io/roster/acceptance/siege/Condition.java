package io.roster.acceptance.siege;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

import io.roster.acceptance.RunningApplication;

/**
 * How the services are when nobody attacks them: what they take, and how fast they
 * answer.
 *
 * @param footprints what each service takes, by its name
 * @param watches how many watches the members of the ensemble keep
 * @param times how long each call takes, by its name
 */
record Condition(Map<String, Footprint> footprints, long watches, Map<String, ResponseTimes> times) {

	private static final long WATCHES_TOLERANCE = 5;

	static Condition of(Deployment deployment) throws IOException, InterruptedException {
		Map<String, ResponseTimes> times = new TreeMap<>();
		times.put("list of a service",
				ResponseTimes.of(() -> deployment.registry().get("/api/v1/services/" + RegularClients.SERVICE)));
		String lease = "/api/v1/locks/condition/leases/";
		times.put("acquire and release", ResponseTimes.of(() -> {
			String path = lease + UUID.randomUUID();
			deployment.locks().call("PUT", path, "{\"ttl\":\"30s\"}");
			return deployment.locks().call("DELETE", path, "");
		}));
		Map<String, Footprint> footprints = new LinkedHashMap<>();
		for (RunningApplication service : deployment.services()) {
			footprints.put(service.name(), Footprint.of(service.pid()));
		}
		return new Condition(footprints, deployment.watches(), times);
	}

	/** Whether this is about as good as it was before. */
	boolean isBackTo(Condition before) {
		return this.watches <= before.watches + WATCHES_TOLERANCE
				&& this.footprints.entrySet()
					.stream()
					.allMatch((each) -> each.getValue()
						.isBackTo(Objects.requireNonNull(before.footprints.get(each.getKey()))))
				&& this.times.entrySet()
					.stream()
					.allMatch((each) -> each.getValue()
						.isBackTo(Objects.requireNonNull(before.times.get(each.getKey()))));
	}

}
