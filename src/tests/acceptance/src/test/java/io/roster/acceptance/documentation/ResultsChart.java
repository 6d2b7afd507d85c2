package io.roster.acceptance.documentation;

import java.util.List;
import java.util.Locale;

/**
 * Draws speeds relative to a peer as an SVG bar chart. The scale is logarithmic, so half
 * the speed and twice the speed get bars of the same length.
 */
final class ResultsChart {

	private static final int AXIS_X = 490;

	private static final int PIXELS_PER_DOUBLING = 45;

	private static final int ROW_HEIGHT = 24;

	private ResultsChart() {
	}

	static String draw(List<Bar> bars) {
		StringBuilder rows = new StringBuilder();
		int top = ROW_HEIGHT + 8;
		for (Bar bar : bars) {
			rows.append(drawRow(bar, top));
			top += ROW_HEIGHT;
		}
		return String.format(Locale.ROOT,
				"""
						<svg xmlns="http://www.w3.org/2000/svg" width="720" viewBox="0 0 720 %1$d" font-family="sans-serif" font-size="13">
						<style>
						  svg { --page: #fff; --ink: #1f2328; --line: #6e7781; --faster: #2166ac; --slower: #d95f02 }
						  @media (prefers-color-scheme: dark) {
						    svg { --page: #161b22; --ink: #e6edf3; --line: #8b949e; --faster: #58a6ff; --slower: #ffa657 }
						  }
						  rect { fill: var(--page) }
						  text { fill: var(--ink) }
						  .axis { stroke: var(--line) }
						  .faster { stroke: var(--faster) }
						  .slower { stroke: var(--slower) }
						</style>
						<rect width="720" height="%1$d"/>
						<text x="%2$d" y="20" dx="-8" text-anchor="end" font-weight="bold">Roster is slower</text>
						<text x="%2$d" y="20" dx="8" font-weight="bold">Roster is faster</text>
						%3$s<path d="M%2$d 6V%1$d" class="axis"/>
						</svg>
						""",
				top, AXIS_X, rows);
	}

	private static String drawRow(Bar bar, int top) {
		long end = AXIS_X + Math.round(PIXELS_PER_DOUBLING * Math.log(bar.speed()) / Math.log(2));
		String styleClass = (bar.speed() >= 1) ? "faster" : "slower";
		double factor = Math.max(bar.speed(), 1 / bar.speed());
		return String.format(Locale.ROOT, """
				<g transform="translate(0 %d)">
				  <text x="8" y="13">%s</text>
				  <path d="M%d 8H%d" class="%s" stroke-width="16"/>
				  <text x="%d" y="13" dx="6">%.1f×</text>
				</g>
				""", top, bar.label(), AXIS_X, end, styleClass, Math.max(end, AXIS_X), factor);
	}

	/**
	 * One comparison.
	 *
	 * @param speed Roster's speed divided by the peer's
	 */
	record Bar(String label, double speed) {
	}

}
