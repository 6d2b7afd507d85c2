package com.example.billing;

import io.roster.locks.spring.WithLock;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
class DailyExport {

	private volatile boolean hasRun;

	@Scheduled(fixedRateString = "24h")
	@WithLock("export")
	void run() {
		this.hasRun = true;
	}

	boolean hasRun() {
		return this.hasRun;
	}

}
