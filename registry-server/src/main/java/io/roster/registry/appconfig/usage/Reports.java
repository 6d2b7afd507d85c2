package io.roster.registry.appconfig.usage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.roster.coordination.Coordination;
import io.roster.coordination.Mirror;
import io.roster.coordination.MirrorEvent;
import io.roster.coordination.MirrorOptions;
import io.roster.coordination.Node;
import io.roster.coordination.Snapshot;
import io.roster.coordination.Subscription;
import io.roster.coordination.ZnodeGrant;
import io.roster.coordination.znode.Reply;
import io.roster.coordination.znode.Znodes;
import io.roster.registry.ZnodeRoots;
import jakarta.annotation.PreDestroy;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Follows the znodes in which instances report. The data of a znode is parsed once, when
 * it is first needed, and never on ZooKeeper's event thread.
 */
@Component
public class Reports {

	/** After a change for all applications, all instances report at once. */
	private static final long PAUSE_MILLIS = 500;

	private final Mirror nodes;

	private final String root;

	private final List<Consumer<Set<String>>> listeners = new CopyOnWriteArrayList<>();

	private final AtomicBoolean isDue = new AtomicBoolean();

	/** By path. Guarded by this, as the fields below. */
	private Map<String, Parsed> parsed = Map.of();

	private @Nullable Snapshot indexed;

	private ReportIndex index;

	private ReportIndex published;

	Reports(Coordination coordination, ZnodeRoots roots) {
		this.nodes = coordination.mirror(ZnodeRoots.REFUSALS, MirrorOptions.withData());
		this.root = roots.config();
		this.index = new ReportIndex(this.root, List.of());
		this.published = this.index;
		this.nodes.subscribe(this::changed);
	}

	/**
	 * Follows the reports.
	 * @param listener gets the names of the contexts whose reports have changed, at most
	 * twice a second. It must not block
	 * @return ends it
	 */
	public Subscription onChange(Consumer<Set<String>> listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	private void changed(MirrorEvent event) {
		if (event.snapshot().node(ZnodeRoots.REFUSALS).isEmpty()) {
			createParent();
		}
		if (this.isDue.compareAndSet(false, true)) {
			CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS).execute(this::publish);
		}
	}

	/** Applications do not create the parent, because its ACL must let all of them in. */
	private void createParent() {
		Znodes znodes = Znodes.inStepWith(this.nodes);
		CompletableFuture<Reply> unused = znodes.ensure(ZnodeRoots.ROSTER, ZnodeGrant.PRIVATE)
			.thenCompose((above) -> znodes.create(ZnodeRoots.REFUSALS, new byte[0], ZnodeGrant.SHARED,
					CreateMode.PERSISTENT));
	}

	private void publish() {
		this.isDue.set(false);
		Set<String> changed = changedContexts();
		if (!changed.isEmpty()) {
			this.listeners.forEach((listener) -> listener.accept(changed));
		}
	}

	private synchronized Set<String> changedContexts() {
		ReportIndex before = this.published;
		ReportIndex now = index();
		this.published = now;
		Set<String> changed = new TreeSet<>();
		Stream.concat(before.contexts().stream(), now.contexts().stream())
			.distinct()
			.filter((name) -> !before.context(name).equals(now.context(name)))
			.forEach(changed::add);
		return changed;
	}

	synchronized ReportIndex index() {
		Snapshot snapshot = this.nodes.snapshot();
		if (!snapshot.equals(this.indexed)) {
			Map<String, Parsed> next = new LinkedHashMap<>();
			snapshot.children(ZnodeRoots.REFUSALS).forEach((node) -> next.put(node.path(), parse(node)));
			this.parsed = next;
			this.index = new ReportIndex(this.root, next.values().stream().map(Parsed::report).toList());
			this.indexed = snapshot;
		}
		return this.index;
	}

	private Parsed parse(Node node) {
		long written = Objects.requireNonNullElseGet(node.stat(), Stat::new).getMzxid();
		Parsed known = this.parsed.get(node.path());
		return (known != null && known.written() == written) ? known
				: new Parsed(written, Report.parse(Objects.requireNonNullElse(node.data(), new byte[0]), written));
	}

	@PreDestroy
	void close() {
		this.nodes.close();
	}

	private record Parsed(long written, Report report) {
	}

}
