package io.roster.ensemble.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import io.roster.ensemble.status.MemberProbe.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Asks all members at once and puts their answers together: each of them knows its own
 * state and, mostly, the list of servers, so one that answers gives names to those that
 * do not.
 */
record EnsembleSurvey(Duration bound, List<MemberAddress> observers, Map<MemberAddress, Integer> knownIds,
		@Nullable Supplier<SSLContext> tls) {

	EnsembleStatus ask(List<MemberAddress> named) {
		if (named.isEmpty()) {
			throw new IllegalArgumentException(
					"The status of an ensemble needs the address of a member, but there is none");
		}
		List<Reply> replies = round(Stream.concat(named.stream(), this.observers.stream()).toList());
		Map<Integer, ServerEntry> servers = servers(replies);
		List<MemberStatus> members = new ArrayList<>();
		replies.forEach((reply) -> members.add(identified(reply.status(), servers)));
		applyKnownIds(members);
		if (servers.isEmpty() || servers.values().stream().anyMatch((server) -> server.client() == null)) {
			numberInOrder(members);
		}
		for (Reply found : round(unasked(members, servers))) {
			MemberStatus member = identified(found.status(), servers);
			if (member.id() == null || !ids(members).contains(member.id())) {
				members.add(member);
			}
		}
		members.replaceAll((member) -> isObserver(member, servers) ? member.withoutVote() : member);
		return EnsembleStatus.judge(members, voters(members, servers));
	}

	private List<Reply> round(List<MemberAddress> addresses) {
		long deadline = System.nanoTime() + this.bound.toNanos();
		return askAll(addresses.stream().distinct().toList(), deadline,
				(address) -> new MemberProbe(address, deadline, this.tls).ask(),
				(address, problem) -> new Reply(MemberStatus.unreachable(address, problem), List.of()));
	}

	/** Asks each member on a thread of its own. The answers have the members' order. */
	static <M, T> List<T> askAll(List<M> members, long deadline, Function<M, T> question,
			BiFunction<M, String, T> unanswered) {
		Map<M, Future<T>> asked = new LinkedHashMap<>();
		for (M member : members) {
			FutureTask<T> answer = new FutureTask<>(() -> question.apply(member));
			Thread thread = new Thread(answer, "ensemble-status");
			thread.setDaemon(true);
			thread.start();
			asked.put(member, answer);
		}
		List<T> answers = new ArrayList<>();
		asked.forEach((member, answer) -> answers.add(await(member, answer, deadline, unanswered)));
		return answers;
	}

	/** Bounded here too: the look-up of a name cannot be. */
	private static <M, T> T await(M member, Future<T> reply, long deadline, BiFunction<M, String, T> unanswered) {
		try {
			return reply.get(Math.max(0, deadline - System.nanoTime()) + TimeUnit.MILLISECONDS.toNanos(20),
					TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException ex) {
			return unanswered.apply(member, EnsembleStatus.TOO_LATE);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return unanswered.apply(member, "was not waited for");
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("Asking " + member + " failed", ex.getCause());
		}
	}

	private static Map<Integer, ServerEntry> servers(Collection<Reply> replies) {
		Map<Integer, ServerEntry> servers = new TreeMap<>();
		for (Reply reply : replies) {
			for (ServerEntry server : reply.servers()) {
				// A classic server.N line has no client port. Only its member knows it.
				servers.merge(server.id(), server, (known, other) -> (known.client() != null) ? known : other);
			}
		}
		return servers;
	}

	/**
	 * The members that only the list of servers knows, as far as it says where they are.
	 */
	private static List<MemberAddress> unasked(List<MemberStatus> members, Map<Integer, ServerEntry> servers) {
		List<Integer> known = ids(members);
		List<MemberAddress> asked = members.stream().map(MemberStatus::address).toList();
		// One that serves without an id might be any of them, and would be counted twice.
		if (members.stream().anyMatch((member) -> member.isServing() && member.id() == null)) {
			return List.of();
		}
		return servers.values()
			.stream()
			.filter((server) -> !known.contains(server.id()))
			.map((server) -> server.reachableClient(asked.get(0).port()))
			.filter((address) -> !address.isWildcard() && !asked.contains(address))
			.toList();
	}

	private static List<Integer> ids(List<MemberStatus> members) {
		return members.stream().map(MemberStatus::id).filter(Objects::nonNull).toList();
	}

	private static MemberStatus identified(MemberStatus member, Map<Integer, ServerEntry> servers) {
		if (member.id() != null) {
			return member;
		}
		return servers.values()
			.stream()
			.filter((server) -> member.address().equals(server.reachableClient()))
			.findFirst()
			.map((server) -> member.withId(server.id()))
			.orElse(member);
	}

	/**
	 * A member that does not serve reports no id. Without its id, the survey would list
	 * the member again under its address in the list of servers.
	 */
	private void applyKnownIds(List<MemberStatus> members) {
		for (int index = 0; index < members.size(); index++) {
			MemberStatus member = members.get(index);
			Integer known = this.knownIds.get(member.address());
			if (member.id() == null && known != null && !ids(members).contains(known)) {
				members.set(index, member.withId(known));
			}
		}
	}

	/**
	 * Most lists stand in the order of the ids; no member must say otherwise. Observers
	 * that are named apart have any ids.
	 */
	private void numberInOrder(List<MemberStatus> members) {
		for (int index = 0; index < members.size(); index++) {
			Integer id = members.get(index).id();
			if (id != null && id != index + 1 && !isNamedObserver(members.get(index))) {
				return;
			}
		}
		for (int index = 0; index < members.size(); index++) {
			if (!isNamedObserver(members.get(index))) {
				members.set(index, members.get(index).withId(index + 1));
			}
		}
	}

	private boolean isNamedObserver(MemberStatus member) {
		return this.observers.contains(member.address());
	}

	private boolean isObserver(MemberStatus member, Map<Integer, ServerEntry> servers) {
		ServerEntry server = (member.id() != null) ? servers.get(member.id()) : null;
		return isNamedObserver(member) || (server != null && server.observer());
	}

	private static int voters(List<MemberStatus> members, Map<Integer, ServerEntry> servers) {
		if (!servers.isEmpty()) {
			return (int) servers.values().stream().filter((server) -> !server.observer()).count();
		}
		return (int) members.stream().filter(MemberStatus::voter).count();
	}

}
