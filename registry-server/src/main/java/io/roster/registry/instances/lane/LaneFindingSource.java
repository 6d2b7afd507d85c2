package io.roster.registry.instances.lane;

import java.math.BigDecimal;

import io.roster.discovery.directory.Directory;
import io.roster.discovery.lane.Lanes;
import io.roster.discovery.lane.Shares;
import io.roster.registry.shared.findings.Finding;
import io.roster.registry.shared.findings.FindingSource;
import io.roster.registry.shared.findings.Kind;
import io.roster.registry.shared.findings.PartReport;
import lombok.RequiredArgsConstructor;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/**
 * Lists the lanes that have a share of the requests, and no instance up.
 */
@Component
@Order(90)
@RequiredArgsConstructor
class LaneFindingSource implements FindingSource {

	private final Directory directory;

	private final LaneShares shares;

	@Override
	public String question() {
		return "Whether lanes with a share have instances";
	}

	@Override
	public void inspect(PartReport report, @Nullable String authorization) {
		this.shares.requireLoaded();
		Shares current = this.shares.get();
		for (String lane : current.lanes()) {
			BigDecimal percent = current.percent(lane);
			if (percent.signum() > 0 && !hasInstanceUp(lane)) {
				String text = "The lane %s has a share of %s%%, and no instance is up in it.".formatted(lane,
						percent.stripTrailingZeros().toPlainString());
				report.add(Finding.of(Kind.SHARE, lane, text).with("percent", percent));
			}
		}
	}

	private boolean hasInstanceUp(String lane) {
		return this.directory.services()
			.services()
			.stream()
			.filter((service) -> lane.equals(Lanes.laneOf(service.name())))
			.flatMap((service) -> this.directory.instances(service.name()).instances().stream())
			.anyMatch((instance) -> instance.routable() && !instance.suspect());
	}

}
