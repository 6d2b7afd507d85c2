package io.roster.acceptance.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.roster.acceptance.Repository;

/**
 * Runs commands from the pages in a shell, in the folder of the checkout. The commands
 * are changed in what the pages leave to the reader: the namespace and the images, which
 * are built beforehand.
 */
final class Operator {

	private static final Path FOLDER = Path.of("target/operator");

	/** The function that the page defines for upgrades. */
	private static final String UP = GuideStep.DEFINE_UP.commands();

	private final Settings settings;

	private final String preparation;

	Operator(Settings settings, String version) {
		this.settings = settings;
		// Helm 4 applies on the server, which Kubernetes before 1.22 cannot do.
		this.preparation = """
				k() { kubectl -n %s "$@"; }
				helm() {
				  case "$1 $(command helm version --short)" in
				    install*v4*|upgrade*v4*|rollback*v4*) command helm "$@" %s;;
				    *) command helm "$@";;
				  esac
				}
				""".formatted(settings.namespace(), version.matches("v1\\.(1\\d|2[01])\\..*") ? "--server-side=false"
				: "--server-side=true --force-conflicts");
		try {
			Files.createDirectories(FOLDER);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Runs commands.
	 * @param commands the commands, as on the page
	 * @return what they said; the end of the last one decides whether they have failed
	 */
	String run(String... commands) {
		String script = (UP + String.join("\n", commands)).replace("-n roster", "-n " + this.settings.namespace())
			.replaceAll(" \\\\\\R *--set \\w+\\.image\\.repository=\\S+", "")
			.replaceAll("(?m)^(TAG=|\\./mvnw -Pimages ).*\\R", "")
			.replace(" --create-namespace", this.settings.valueOptions());
		String whole = this.preparation + "cd " + Repository.root() + "\nTAG=" + Settings.tag() + "\n" + script;
		return OutsideCommand.run(List.of("bash", "-c", whole),
				Map.of("KUBECONFIG", this.settings.kubeConfig().toString()));
	}

	/** A file that commands write or read. */
	static Path file(String name) {
		return FOLDER.resolve(name).toAbsolutePath();
	}

}
