package io.roster.coordination.znode;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.roster.coordination.Node;
import io.roster.coordination.ZnodeGrant;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What holds for the znodes of each ensemble, also for those in memory. */
abstract class ZnodesContract {

	/** A path of this test alone. */
	abstract String root();

	abstract Znodes znodes();

	private Reply get(java.util.concurrent.CompletableFuture<Reply> reply) throws Exception {
		return reply.get(30, TimeUnit.SECONDS);
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	@Test
	void aZnodeIsCreatedWrittenReadAndDeleted() throws Exception {
		String path = root() + "/a/b";
		assertThat(get(znodes().read(path)).outcome()).isEqualTo(RequestOutcome.NO_NODE);
		assertThat(get(znodes().ensure(root() + "/a", ZnodeGrant.SHARED)).isDone()).isTrue();
		assertThat(get(znodes().ensure(root() + "/a", ZnodeGrant.SHARED)).isDone()).isTrue();
		Node made = get(znodes().create(path, bytes("one"), ZnodeGrant.SHARED, CreateMode.PERSISTENT)).node();
		assertThat(made.path()).isEqualTo(path);
		assertThat(get(znodes().create(path, bytes("one"), ZnodeGrant.SHARED, CreateMode.PERSISTENT)).outcome())
			.isEqualTo(RequestOutcome.EXISTS);
		Reply written = get(
				znodes().commit(List.of(Op.check(root(), Znodes.ANY_VERSION), Op.setData(path, bytes("two"), 0))));
		assertThat(written.nodes().get(1).stat()).extracting(Stat::getVersion).isEqualTo(1);
		Node read = get(znodes().read(path)).node();
		assertThat(read.data()).isEqualTo(bytes("two"));
		assertThat(read.czxid()).isEqualTo(made.czxid());
		assertThat(get(znodes().list(root() + "/a")).nodes()).extracting(Node::path).containsExactly(path);
		assertThat(get(znodes().commit(List.of(Op.delete(root() + "/a", Znodes.ANY_VERSION)))).outcome())
			.isEqualTo(RequestOutcome.NOT_EMPTY);
		assertThat(get(znodes().commit(List.of(Op.delete(path, Znodes.ANY_VERSION)))).isDone()).isTrue();
		assertThat(get(znodes().sync()).isDone()).isTrue();
		assertThat(get(znodes().list(root() + "/a")).nodes()).isEmpty();
	}

	@Test
	void aMissingZnodeDoesNotFailTheRestOfABatchRead() throws Exception {
		String path = root() + "/together";
		get(znodes().ensure(path, bytes("data"), ZnodeGrant.SHARED));
		List<Reply> replies = znodes().readAll(List.of(path + "/missing", path)).get(30, TimeUnit.SECONDS);
		assertThat(replies).extracting(Reply::outcome).containsExactly(RequestOutcome.NO_NODE, RequestOutcome.DONE);
		assertThat(replies.get(1).node().data()).isEqualTo(bytes("data"));
	}

	@Test
	void aCommitChangesNothingIfOneOperationFails() throws Exception {
		String path = root() + "/whole";
		get(znodes().ensure(path, ZnodeGrant.SHARED));
		Reply reply = get(znodes().commit(List.of(
				znodes().createOp(path + "/n", bytes("x"), ZnodeGrant.READABLE, CreateMode.PERSISTENT_SEQUENTIAL),
				Op.setData(path, bytes("x"), 7))));
		assertThat(reply.outcome()).isEqualTo(RequestOutcome.BAD_VERSION);
		assertThat(reply.failure()).extracting(KeeperException::getPath).isEqualTo(path);
		assertThat(get(znodes().list(path)).nodes()).isEmpty();
		Reply made = get(znodes().commit(List.of(
				znodes().createOp(path + "/n", bytes("x"), ZnodeGrant.READABLE, CreateMode.PERSISTENT_SEQUENTIAL),
				Op.setData(path, bytes("x"), 0), Op.delete(path + "/n0000000000", 0))));
		assertThat(made.nodes()).extracting(Node::path)
			.containsExactly(path + "/n0000000000", path, path + "/n0000000000");
		assertThat(get(znodes().list(path)).nodes()).isEmpty();
	}

	@Test
	void aCommitCreatesMissingParents() throws Exception {
		String path = root() + "/deep/deeper";
		Map<String, ZnodeGrant> above = Map.of(path, ZnodeGrant.PRIVATE);
		Reply made = get(znodes().commit(List
			.of(znodes().createOp(path + "/n", bytes("x"), ZnodeGrant.PRIVATE, CreateMode.PERSISTENT_SEQUENTIAL)),
				above));
		assertThat(made.node().path()).isEqualTo(path + "/n0000000000");
		Reply missing = get(znodes().commit(List.of(Op.delete(path + "/other", Znodes.ANY_VERSION)), above));
		assertThat(missing.outcome()).isEqualTo(RequestOutcome.NO_NODE);
		assertThat(missing.failure()).extracting(KeeperException::getPath).isEqualTo(path + "/other");
	}

}
