package io.roster.acceptance.documentation;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds files, and leaves out what builds write: other modules are built meanwhile.
 */
public final class SourceFiles extends SimpleFileVisitor<Path> {

	private static final Set<String> GENERATED = Set.of("target", "node_modules", ".git");

	private final List<Path> files = new ArrayList<>();

	private SourceFiles() {
	}

	/** All files in a folder and below it. */
	public static List<Path> in(Path folder) throws IOException {
		SourceFiles found = new SourceFiles();
		Files.walkFileTree(folder, found);
		return found.files;
	}

	@Override
	public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
		return isGenerated(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
	}

	@Override
	public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
		this.files.add(file);
		return FileVisitResult.CONTINUE;
	}

	/** A folder that a build writes may be deleted at any time. */
	@Override
	public FileVisitResult visitFileFailed(Path file, IOException ex) throws IOException {
		return isGenerated(file) ? FileVisitResult.CONTINUE : super.visitFileFailed(file, ex);
	}

	private static boolean isGenerated(Path file) {
		return GENERATED.contains(file.getFileName().toString());
	}

}
