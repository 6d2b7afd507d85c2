package io.roster.discovery.directory;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.roster.discovery.Instance;
import io.roster.discovery.InstanceVersion;
import io.roster.discovery.Layout;
import io.roster.discovery.Nodes;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ServiceIndexTests {

	private final ServiceIndex loaded = ServiceIndex.notLoaded().asLoaded(true);

	@Test
	void updatingOneOfTenThousandInstancesReusesAllOthers() {
		IndexBuilder.Update first = new IndexBuilder.Update(this.loaded);
		IntStream.range(0, 10_000).forEach((i) -> first.put(instance("bikesvc", i, 1, 0)));
		IndexBuilder.Update second = new IndexBuilder.Update(first.index());
		second.put(instance("bikesvc", 5_000, 1, 7));
		assertThat(second.events()).singleElement().isInstanceOf(ServiceEvent.Updated.class);
		List<Instance> before = first.index().service("bikesvc").instances();
		List<Instance> after = second.index().service("bikesvc").instances();
		assertThat(after).hasSize(10_000).isSortedAccordingTo((a, b) -> a.id().compareTo(b.id()));
		assertThat(IntStream.range(0, 10_000)
			.filter((i) -> System.identityHashCode(before.get(i)) != System.identityHashCode(after.get(i))))
			.containsExactly(5_000);
		assertThat(second.index().service("bikesvc").instances()).isSameAs(after);
	}

	@Test
	void equalContentHasTheSameRevisionRegardlessOfItsHistory() {
		IndexBuilder.Update one = new IndexBuilder.Update(this.loaded);
		one.put(instance("a", 1, 5, 0));
		one.put(instance("b", 2, 6, 0));
		one.put(instance("a", 3, 7, 0));
		one.remove(instance("a", 1, 5, 0));
		IndexBuilder.Update other = new IndexBuilder.Update(this.loaded);
		other.put(instance("a", 3, 7, 0));
		other.put(instance("b", 2, 6, 0));
		assertThat(one.index().revisionText()).isEqualTo(other.index().revisionText());
		assertThat(one.index().revisionText("a")).isEqualTo(other.index().revisionText("a"));
		assertThat(one.index().revisionText("a")).isNotEqualTo(one.index().revisionText("b"));
	}

	@Test
	void nodesOfOneTransactionMakeDifferentRevisions() {
		IndexBuilder.Update update = new IndexBuilder.Update(this.loaded);
		List<String> revisions = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			update.put(instance("a", i, 9, 0));
			revisions.add(update.index().revisionText("a"));
		}
		assertThat(revisions).doesNotHaveDuplicates();
	}

	@Test
	void aSuspectMakesAnotherRevision() {
		InstanceVersion instance = instance("a", 1, 5, 0);
		IndexBuilder.Update update = new IndexBuilder.Update(this.loaded);
		update.put(instance);
		String before = update.index().revisionText("a");
		update.put(instance.asSuspect());
		assertThat(update.index().revisionText("a")).isNotEqualTo(before);
		assertThat(update.events()).hasExactlyElementsOfTypes(ServiceEvent.Added.class, ServiceEvent.Updated.class);
		update.remove(instance);
		assertThat(update.index().services()).isEmpty();
		assertThat(update.index().revisionText()).isEqualTo("0");
	}

	@Test
	void anEmptyServiceIsForgotten() {
		IndexBuilder.Update update = new IndexBuilder.Update(this.loaded);
		update.put(instance("a", 1, 5, 0));
		update.remove(instance("a", 1, 5, 0));
		assertThat(update.index().services()).isEmpty();
		assertThat(update.index().revisionText()).isEqualTo("0");
		assertThat(ServiceIndex.notLoaded().revisionText("a")).isEqualTo("-1");
	}

	@Test
	void aNodeMadeAgainUnderTheSamePathIsAnotherInstance() {
		IndexBuilder.Update update = new IndexBuilder.Update(this.loaded);
		update.put(instance("a", 1, 5, 0));
		update.put(instance("a", 1, 8, 0));
		update.remove(instance("a", 1, 5, 0));
		assertThat(update.events()).hasExactlyElementsOfTypes(ServiceEvent.Added.class, ServiceEvent.Removed.class,
				ServiceEvent.Added.class);
		assertThat(update.index().service("a").size()).isOne();
	}

	@Test
	void theSameIdInBothLayoutsYieldsTwoListEntries() {
		IndexBuilder.Update update = new IndexBuilder.Update(this.loaded);
		update.put(instance("a", 1, 5, 0));
		update.put(Nodes.instance("/services/a/a0000000001", 6, 0, ""));
		assertThat(update.index().service("a").instances()).extracting(Instance::layout)
			.containsExactly(Layout.SEQUENTIAL, Layout.CURATOR);
		update.remove(instance("a", 1, 5, 0));
		assertThat(update.index().service("a").instances()).extracting(Instance::layout)
			.containsExactly(Layout.CURATOR);
	}

	private static InstanceVersion instance(String service, int sequence, long czxid, int version) {
		return Nodes.instance(String.format("/servers/%s%010d", service, sequence), czxid, version, "");
	}

}
