package io.roster.discovery.registration;

import java.time.Clock;
import java.util.Map;

import io.roster.coordination.Mirror;
import io.roster.discovery.Application;
import io.roster.discovery.Layout;

/** Makes registrars that wait for the ensemble as long as the tests do. */
public final class PatientRegistrar {

	private PatientRegistrar() {
	}

	public static Registrar over(Mirror sequential) {
		return make(Map.of(Layout.SEQUENTIAL, sequential));
	}

	public static Registrar over(Mirror sequential, Mirror curator) {
		return make(Map.of(Layout.SEQUENTIAL, sequential, Layout.CURATOR, curator));
	}

	static Registrar byService(Mirror curator) {
		return make(Map.of(Layout.CURATOR, curator));
	}

	private static Registrar make(Map<Layout, Mirror> mirrors) {
		return new Registrar(mirrors, Clock.systemUTC(), Application.BOUND);
	}

}
