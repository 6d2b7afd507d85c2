package io.roster.registry.compat.prometheus;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import io.roster.discovery.reserve.ReserveFormat;
import io.roster.registry.instances.catalog.ServiceCache;
import io.roster.registry.shared.GzipPart;
import io.roster.registry.shared.problem.Problem;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.ArraySchema;
import io.swagger.v3.oas.annotations.media.Content;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Implements Prometheus' HTTP service discovery.
 */
@Tag(name = "Prometheus")
@RestController
@RequestMapping("/api/v1/prometheus")
class TargetController {

	private static final GzipPart START = GzipPart.of("[");

	private static final GzipPart SEPARATOR = GzipPart.of(",");

	private static final GzipPart END = GzipPart.of("]");

	private final Directory directory;

	/** The target groups of each service, as JSON. Compressed, they need little heap. */
	private final ServiceCache<GzipPart> groups;

	TargetController(Directory directory, JsonMapper json) {
		this.directory = directory;
		this.groups = new ServiceCache<>(directory, (instances) -> GzipPart.of(serialize(instances, json)));
	}

	/**
	 * Returns a target group for each instance that has an address, except for instances
	 * from another centre. Responds with 503 until the directory is loaded.
	 */
	@Operation(summary = "List all instances as Prometheus targets",
			description = "For http_sd_configs. Contains every instance with an address, regardless of its status. "
					+ "While ZooKeeper is unreachable, the answer contains the last known instances. Before "
					+ "the first list is loaded, the answer is 503, and Prometheus keeps its targets.")
	@ApiResponse(responseCode = "200", description = "OK",
			content = @Content(mediaType = MediaType.APPLICATION_JSON_VALUE,
					array = @ArraySchema(schema = @Schema(implementation = TargetGroup.class))))
	@GetMapping("/targets")
	void targets(HttpServletRequest request, HttpServletResponse response) throws IOException {
		byte[] compressed = joinGroups();
		response.setHeader(HttpHeaders.CACHE_CONTROL, CacheControl.noCache().getHeaderValue());
		response.addHeader(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
		response.setContentType(MediaType.APPLICATION_JSON_VALUE);
		if (Objects.toString(request.getHeader(HttpHeaders.ACCEPT_ENCODING), "").contains("gzip")) {
			response.setHeader(HttpHeaders.CONTENT_ENCODING, "gzip");
			response.setContentLength(compressed.length);
			response.getOutputStream().write(compressed);
			return;
		}
		try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
			plain.transferTo(response.getOutputStream());
		}
	}

	private byte[] joinGroups() {
		ServiceCatalog catalog = this.directory.services();
		Problem.requireLoaded(catalog.loaded(), this.directory::refusal);
		List<GzipPart> parts = new ArrayList<>(List.of(START));
		for (ServiceCatalog.Entry service : catalog.services()) {
			GzipPart part = this.groups.get(this.directory.instances(service.name()));
			if (part.length() > 0) {
				if (parts.size() > 1) {
					parts.add(SEPARATOR);
				}
				parts.add(part);
			}
		}
		parts.add(END);
		return GzipPart.join(parts);
	}

	private static String serialize(List<Instance> instances, JsonMapper json) {
		return instances.stream()
			.filter((instance) -> instance.address() != null)
			// An instance from another centre is scraped in that centre.
			.filter((instance) -> !instance.metadata().containsKey(ReserveFormat.CENTRE_KEY))
			.map(TargetGroup::of)
			.map(json::writeValueAsString)
			.collect(Collectors.joining(","));
	}

}
