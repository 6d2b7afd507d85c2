package com.example.invoices;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.roster.locks.client.HeldLock;
import io.roster.locks.client.LockClient;
import io.roster.testing.EmbeddedRoster;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
@EmbeddedRoster
class ReportsTests {

	@Autowired
	private Reports reports;

	@Autowired
	private LockClient locks;

	@Autowired
	private Mailer mailer;

	@Test
	void aBusyReportIsSkippedOrSentLater() throws Exception {
		CompletableFuture<Void> later;
		try (HeldLock other = this.locks.acquire("stock")) {
			this.reports.sendIfFree("stock");
			later = this.reports.sendLater("stock");
			assertThat(sent("stock")).isEmpty();
		}
		later.get(1, TimeUnit.MINUTES);
		this.reports.send("stock");
		this.reports.sendPatiently("stock");
		this.reports.sendIfFreeSoon("stock");
		assertThat(sent("stock")).hasSize(4);
	}

	@Test
	void severalLocksAreTakenAllOrNone() throws Exception {
		try (HeldLock other = this.locks.acquire("costs")) {
			this.reports.sendBothIfFree();
			assertThat(this.locks.heldLocks()).flatMap(HeldLock::locks).doesNotContain("sales");
			assertThat(sent("sales")).isEmpty();
		}
		this.reports.sendAllLater(List.of("sales", "costs")).get(1, TimeUnit.MINUTES);
		this.reports.sendBoth();
		assertThat(sent("sales")).hasSize(1);
		assertThat(sent("profit")).hasSize(1);
	}

	@Test
	void theYearbookKeepsOthersOutAfterItsEnd() throws InterruptedException {
		this.reports.sendYearbook(List.of("spring", "autumn"));
		assertThat(sent("autumn")).hasSize(1);
		assertThat(this.locks.tryAcquire("yearbook")).isEmpty();
	}

	@Test
	void aDraftRenewsItsOwnLease() throws InterruptedException {
		this.reports.sendStepByStep(List.of("preface", "index"));
		assertThat(sent("index")).hasSize(1);
	}

	private List<String> sent(String report) {
		return this.mailer.sent().stream().filter((mail) -> mail.startsWith("Report " + report)).toList();
	}

}
