package io.roster.registry.compat.dns;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.roster.discovery.Instance;
import io.roster.discovery.directory.Directory;
import io.roster.discovery.directory.ServiceCatalog;
import lombok.RequiredArgsConstructor;
import org.xbill.DNS.Name;

/**
 * What a name in the zone stands for. With the zone {@code roster.}:
 * {@code bikesvc.roster.} and {@code _bikesvc._tcp.roster.} are a service, and so is
 * {@code _http._tcp.bikesvc.roster.} with any protocol in front;
 * {@code bikesvc0000000010.bikesvc.roster.} is one instance. Upper and lower case are
 * alike.
 */
@RequiredArgsConstructor
final class DnsQuestion {

	private static final Set<String> PROTOCOLS = Set.of("_tcp", "_udp");

	/** In bytes, see <a href="https://www.rfc-editor.org/rfc/rfc1035">RFC 1035</a>. */
	private static final int LONGEST_LABEL = 63;

	private static final int LONGEST_NAME = 255;

	private final Directory directory;

	private final Name zone;

	private volatile Names names = new Names("", Map.of(), Set.of());

	/**
	 * Looks a name up.
	 * @param name a name in the zone
	 * @return what it stands for; empty if there is no such name
	 */
	Optional<Found> find(Name name) {
		List<String> labels = labels(name);
		return withRecords(labels)
			.or(() -> isAboveOthers(labels) ? Optional.of(new Found(List.of(), false)) : Optional.empty());
	}

	/**
	 * Whether there are names below. Then there is this name, too, without records: see
	 * <a href="https://www.rfc-editor.org/rfc/rfc8020">RFC 8020</a>.
	 */
	private boolean isAboveOthers(List<String> labels) {
		if (labels.isEmpty() || names().parents().contains(String.join(".", labels))) {
			return true;
		}
		return PROTOCOLS.contains(labels.get(0))
				&& (labels.size() == 1 || service(labels.subList(1, labels.size())).isPresent());
	}

	private Optional<Found> withRecords(List<String> labels) {
		if (labels.size() >= 2 && labels.get(0).startsWith("_") && PROTOCOLS.contains(labels.get(1))) {
			List<String> service = (labels.size() == 2) ? List.of(labels.get(0).substring(1))
					: labels.subList(2, labels.size());
			return service(service).map((each) -> new Found(each, true));
		}
		return service(labels).map((each) -> new Found(each, true)).or(() -> instance(labels));
	}

	private Optional<Found> instance(List<String> labels) {
		return (labels.size() < 2) ? Optional.empty()
				: service(labels.subList(1, labels.size())).flatMap((instances) -> instances.stream()
					.filter((instance) -> label(instance).equals(labels.get(0)))
					.findFirst()
					.map((instance) -> new Found(List.of(instance), false)));
	}

	/**
	 * The first label of the name of an instance: its id. Where that is too long for a
	 * label, the number behind the name of the service, which stands in the next labels.
	 */
	static String label(Instance instance) {
		String id = instance.id().toLowerCase(Locale.ROOT);
		String service = instance.name().toLowerCase(Locale.ROOT);
		boolean tooLong = id.getBytes(StandardCharsets.UTF_8).length > LONGEST_LABEL;
		return (tooLong && id.startsWith(service)) ? id.substring(service.length()) : id;
	}

	private Optional<List<Instance>> service(List<String> labels) {
		List<String> services = names().services().getOrDefault(String.join(".", labels), List.of());
		return services.stream()
			.map((each) -> this.directory.instances(each).instances())
			.reduce((one, other) -> Stream.concat(one.stream(), other.stream()).toList());
	}

	private Names names() {
		Names known = this.names;
		if (!known.revision().equals(this.directory.revision())) {
			ServiceCatalog catalog = this.directory.services();
			Map<String, List<String>> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
			Set<String> parents = new HashSet<>();
			for (ServiceCatalog.Entry service : catalog.services()) {
				String name = service.name();
				all.computeIfAbsent(name, (same) -> new ArrayList<>()).add(name);
				// The name of a znode may be far longer than any question.
				int from = name.length() - LONGEST_NAME;
				for (int dot = name.indexOf('.', from); dot >= 0; dot = name.indexOf('.', dot + 1)) {
					parents.add(name.substring(dot + 1).toLowerCase(Locale.ROOT));
				}
			}
			known = new Names(catalog.revision(), all, parents);
			this.names = known;
		}
		return known;
	}

	/** In lower case, without those of the zone. */
	private List<String> labels(Name name) {
		List<String> labels = new ArrayList<>();
		for (int i = 0; i < name.labels() - this.zone.labels(); i++) {
			byte[] label = name.getLabel(i);
			labels.add(new String(label, 1, label[0] & 0xff, StandardCharsets.UTF_8).toLowerCase(Locale.ROOT));
		}
		return labels;
	}

	/**
	 * What a name stands for.
	 *
	 * @param instances its instances, whatever their status
	 * @param service whether it is that of a service, and has SRV records
	 */
	record Found(List<Instance> instances, boolean service) {
	}

	/**
	 * The names of one revision of the directory.
	 *
	 * @param services by a name in any case, the services with this name
	 * @param parents in lower case, the names that have services below them
	 */
	private record Names(String revision, Map<String, List<String>> services, Set<String> parents) {
	}

}
