package io.roster.acceptance.siege;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

/**
 * Requests of a size or a form that no client sends: huge and deeply nested JSON, long
 * paths and headers, bodies that end too early.
 */
final class HostileRequests implements Attack {

	private static final int MOST_BYTES = 4_000_000;

	private static final int MOST_HEADERS = 300;

	private final List<Target> targets;

	private final Findings findings;

	HostileRequests(List<Target> targets, Findings findings) {
		this.targets = targets;
		this.findings = findings;
	}

	@Override
	public void strike(Random random) throws IOException {
		Target target = this.targets.get(random.nextInt(this.targets.size()));
		List<Operation> writes = target.operations().stream().filter((each) -> !each.body().isMissingNode()).toList();
		Operation write = writes.get(random.nextInt(writes.size()));
		String path = write.path()
			.replaceAll("\\{lease}", "0b5ff6b4-3f0a-4f0e-8d0b-2b8a6a7f9a20")
			.replaceAll("[{}]", "") + "?path=/siege";
		boolean hasProblems = write.hasProblems();
		String head = RawHttp.head(write.method(), path, target.key("operator")) + "Content-Type: application/json\r\n";
		int size = 1 << random.nextInt(23);
		switch (random.nextInt(6)) {
			case 0 -> send(target, hasProblems, "a huge text", body(head, "{\"data\":\"" + "x".repeat(size) + "\"}"));
			case 1 -> send(target, hasProblems, "deep arrays", body(head, "[".repeat(size)));
			case 2 -> send(target, hasProblems, "deep objects", body(head, "{\"metadata\":".repeat(size / 16)));
			case 3 -> send(target, hasProblems, "many headers", head + headers(random, size) + "\r\n");
			case 4 -> send(target, hasProblems, "a long path",
					RawHttp.head("GET", path + "x".repeat(size / 64), "") + "\r\n");
			default -> abort(target, head, random.nextInt(MOST_BYTES), size);
		}
	}

	private static String body(String head, String json) {
		return head + "Content-Length: " + json.length() + "\r\n\r\n" + json;
	}

	private static String headers(Random random, int size) {
		int count = 1 + random.nextInt(MOST_HEADERS);
		StringBuilder headers = new StringBuilder();
		for (int i = 0; i < count; i++) {
			headers.append("X-Siege-").append(i).append(": ").append("x".repeat(size / 64 / count)).append("\r\n");
		}
		return headers.toString();
	}

	private void send(Target target, boolean hasProblems, String kind, String request) throws IOException {
		RawHttp.Answer answer = RawHttp.send(target.port(), request.getBytes(StandardCharsets.ISO_8859_1));
		this.findings.check(target.name() + ": " + kind, answer, hasProblems,
				() -> request.length() + " bytes, " + request.substring(0, Math.min(300, request.length())));
	}

	/** Promises a body and sends a part of it. */
	private static void abort(Target target, String head, int promised, int sent) throws IOException {
		try (Socket socket = RawHttp.connect(target.port())) {
			OutputStream out = socket.getOutputStream();
			out.write((head + "Content-Length: " + promised + "\r\n\r\n{\"data\":\"").getBytes(StandardCharsets.UTF_8));
			out.write("x".repeat(Math.min(promised, sent) / 2).getBytes(StandardCharsets.UTF_8));
			if (promised % 2 == 0) {
				socket.shutdownOutput();
				RawHttp.read(new BufferedInputStream(socket.getInputStream()));
			}
		}
	}

}
