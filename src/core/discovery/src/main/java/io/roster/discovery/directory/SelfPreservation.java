package io.roster.discovery.directory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import io.roster.discovery.DeregistrationMarker;
import io.roster.discovery.InstanceVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps instances in the lists when many are lost at once: it is more likely that the
 * ensemble forgot them, that somebody deleted them by hand or that a network between them
 * and the ensemble failed than that all of them died.
 * <p>
 * The rule. A loss is a routable instance whose znode is gone without a
 * {@link DeregistrationMarker}, and whose endpoint no other instance of its service has.
 * Usually, the losses of the last {@link #WINDOW} count. In the {@link #AFTERMATH} of an
 * outage, all losses since the return of the ensemble count. If a service has lost more
 * routable instances than are left (more than half of them, or the only one), all of
 * these losses become suspects. Suspects are listed and routable. A suspect goes when the
 * grace period since its loss has passed, and at once when its endpoint or its
 * registration is listed under another name, or somebody else has its name.
 * <p>
 * So a service never becomes empty by losses alone, whatever the order of the events,
 * before the grace period has passed. One of two that is killed is gone at once; the last
 * one is suspected, which harms nobody: a suspect that refuses is passed over, and
 * without it the list would be empty.
 * <p>
 * The lists that a directory has restored from its file may be old: of those, only what
 * would leave nothing of a service is suspected at the first reading. Used under the
 * directory's lock.
 */
final class SelfPreservation {

	private static final Logger log = LoggerFactory.getLogger(SelfPreservation.class);

	/**
	 * A deletion by hand takes moments. Sessions that lost their network together run out
	 * within the third of the session timeout that is between two of the client's pings,
	 * rounded up to the server's tick (ZooKeeper's {@code ExpiryQueue}).
	 */
	static final Duration WINDOW = Duration.ofSeconds(5);

	/** A new leader gives every session a full timeout before it lets it go. */
	static final Duration AFTERMATH = Duration.ofMinutes(1);

	private final long grace;

	private final Map<String, ServiceLosses> services = new HashMap<>();

	private boolean everReturned;

	private long returnedAt;

	SelfPreservation(Duration grace) {
		this.grace = grace.toNanos();
	}

	/** The ensemble is back after an outage. */
	void ensembleReturned(long now) {
		this.everReturned = true;
		this.returnedAt = now;
	}

	/** How long ago a loss may be to count. The begin of this time never moves back. */
	private long window(long now) {
		long sinceReturn = now - this.returnedAt;
		boolean aftermath = this.everReturned && sinceReturn <= AFTERMATH.toNanos();
		return aftermath ? Math.max(sinceReturn, WINDOW.toNanos()) : WINDOW.toNanos();
	}

	/**
	 * Judges the losses of a change.
	 * @param changes what happened
	 * @param registeredNodes the nodes that stand now
	 * @param now the time
	 * @param firstReading whether this is the first reading, so that what is gone was
	 * only restored from the file
	 * @return who is a suspect from now on, and who is none any more
	 */
	Verdict judge(RegisteredNodes.Changes changes, RegisteredNodes registeredNodes, long now, boolean firstReading) {
		Map<String, ServiceLosses> losing = new LinkedHashMap<>();
		for (InstanceVersion each : changes.gone()) {
			if (this.grace > 0 && each.routable() && !changes.wasDeregistered(each) && !registeredNodes.has(each)
					&& !registeredNodes.isServed(each)) {
				ServiceLosses losses = this.services.computeIfAbsent(each.service(), (service) -> new ServiceLosses());
				losses.add(new Loss(each, now));
				losing.put(each.service(), losses);
			}
		}
		List<InstanceVersion> cleared = clear(changes);
		Set<InstanceVersion> suspects = new LinkedHashSet<>();
		losing.forEach((service, losses) -> suspects
			.addAll(judge(service, losses, registeredNodes.routable(service), now, firstReading)));
		return new Verdict(suspects, cleared);
	}

	/** A suspect whose own node is back is listed as it stands. */
	private List<InstanceVersion> clear(RegisteredNodes.Changes changes) {
		List<InstanceVersion> cleared = new ArrayList<>();
		Stream.concat(changes.came().stream(), changes.changed().stream()).forEach((arrived) -> {
			ServiceLosses losses = this.services.get(arrived.service());
			if (losses != null) {
				cleared.addAll(losses.clear(arrived));
			}
		});
		cleared.removeIf(changes::hasCome);
		return cleared;
	}

	private List<InstanceVersion> judge(String service, ServiceLosses losses, int left, long now,
			boolean firstReading) {
		long window = window(now);
		int lost = losses.within(window, now);
		if (firstReading ? left == 0 : lost > left) {
			List<InstanceVersion> suspects = losses.suspect(Math.min(window, this.grace), now);
			if (suspects.size() == lost) {
				log.warn("{} of {} routable instances of {} are gone at once: they stay as suspects for {} s", lost,
						lost + left, service, Duration.ofNanos(this.grace).toSeconds());
			}
			return suspects;
		}
		if (firstReading) {
			losses.forgetUnsuspected();
		}
		return List.of();
	}

	/**
	 * Lets go of what is no longer suspected.
	 * @return the suspects whose grace period has passed
	 */
	List<InstanceVersion> expire(long now) {
		long window = window(now);
		List<InstanceVersion> expired = new ArrayList<>();
		this.services.values().forEach((losses) -> expired.addAll(losses.expire(window, this.grace, now)));
		this.services.values().removeIf(ServiceLosses::isEmpty);
		return expired;
	}

	/**
	 * What follows from the losses of a change.
	 *
	 * @param suspects who is a suspect from now on. Some may have left the lists before
	 * @param cleared the suspects that leave the lists, because they are back under
	 * another name, or because somebody else has their name
	 */
	record Verdict(Set<InstanceVersion> suspects, List<InstanceVersion> cleared) {
	}

	/**
	 * An instance that took requests and is gone without a {@link DeregistrationMarker}.
	 * Compared by identity.
	 */
	private static final class Loss {

		private final InstanceVersion instance;

		private final long at;

		Loss(InstanceVersion instance, long at) {
			this.instance = instance;
			this.at = at;
		}

		long age(long now) {
			return now - this.at;
		}

	}

	/**
	 * The losses of one service that still matter. One more costs the same however many
	 * there are.
	 */
	private static final class ServiceLosses {

		/** Those that are no suspects, the oldest first. */
		private final Set<Loss> unsuspected = new LinkedHashSet<>();

		/** The oldest first. */
		private final Set<Loss> suspects = new LinkedHashSet<>();

		/** By name, by endpoint and by registration. */
		private final Map<Object, List<Loss>> byTrait = new HashMap<>();

		void add(Loss loss) {
			this.unsuspected.add(loss);
			traits(loss.instance)
				.forEach((trait) -> this.byTrait.computeIfAbsent(trait, (key) -> new ArrayList<>(1)).add(loss));
		}

		/** What an instance may have in common with one that is gone. */
		private static List<Object> traits(InstanceVersion instance) {
			List<Object> traits = new ArrayList<>(List.of(instance.key()));
			Optional.ofNullable(instance.endpoint()).ifPresent(traits::add);
			Optional.ofNullable(instance.registrationId()).map(RegistrationId::new).ifPresent(traits::add);
			return traits;
		}

		/**
		 * Forgets those that are back under a new name, with the same endpoint or by the
		 * same registration. One whose very name somebody else has now is forgotten too,
		 * so that no list shows a name twice.
		 * @param arrived an instance that is there
		 * @return those of them that were suspects
		 */
		List<InstanceVersion> clear(InstanceVersion arrived) {
			return remove(traits(arrived).stream().flatMap((trait) -> with(trait).stream()).distinct().toList());
		}

		/**
		 * All applications may have the same id, which then tells none from the others.
		 */
		private List<Loss> with(Object trait) {
			List<Loss> losses = this.byTrait.getOrDefault(trait, List.of());
			return (trait instanceof RegistrationId && losses.size() > 1) ? List.of() : losses;
		}

		/** Returns those that were suspects. */
		private List<InstanceVersion> remove(List<Loss> losses) {
			List<InstanceVersion> removed = new ArrayList<>();
			for (Loss loss : losses) {
				this.unsuspected.remove(loss);
				if (this.suspects.remove(loss)) {
					removed.add(loss.instance);
				}
				traits(loss.instance).forEach((trait) -> this.byTrait.computeIfPresent(trait, (key, all) -> {
					all.remove(loss);
					return all.isEmpty() ? null : all;
				}));
			}
			return removed;
		}

		/** Counts the losses that are not older than a time. */
		int within(long nanos, long now) {
			return this.unsuspected.size() + this.suspects.size() - older(this.unsuspected, nanos, now).size()
					- older(this.suspects, nanos, now).size();
		}

		private static List<Loss> older(Set<Loss> losses, long nanos, long now) {
			return losses.stream().takeWhile((each) -> each.age(now) > nanos).toList();
		}

		/** Makes suspects of those that are not older than a time. */
		List<InstanceVersion> suspect(long nanos, long now) {
			List<Loss> suspected = this.unsuspected.stream().filter((each) -> each.age(now) <= nanos).toList();
			suspected.forEach(this.unsuspected::remove);
			this.suspects.addAll(suspected);
			return suspected.stream().map((each) -> each.instance).toList();
		}

		/** The suspects stay, until their time is over. */
		void forgetUnsuspected() {
			remove(List.copyOf(this.unsuspected));
		}

		/** Forgets what is too old to matter. Returns those that were suspects. */
		List<InstanceVersion> expire(long window, long grace, long now) {
			remove(older(this.unsuspected, window, now));
			return remove(this.suspects.stream().takeWhile((each) -> each.age(now) >= grace).toList());
		}

		boolean isEmpty() {
			return this.byTrait.isEmpty();
		}

	}

	private record RegistrationId(String id) {
	}

}
