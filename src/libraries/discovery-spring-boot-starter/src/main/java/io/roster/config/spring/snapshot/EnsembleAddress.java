package io.roster.config.spring.snapshot;

import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import org.apache.zookeeper.client.ConnectStringParser;

/**
 * The address of an ensemble, as an application's connect string gives it.
 *
 * @param hosts the members, each as {@code host:port}. The port counts, because one host
 * may serve several ensembles, or forward to them
 * @param chroot the chroot, or an empty string
 */
public record EnsembleAddress(Set<String> hosts, String chroot) {

	/** Parses a connect string, without resolving its names. */
	static EnsembleAddress parse(String connectString) {
		ConnectStringParser parser = new ConnectStringParser(connectString);
		Set<String> hosts = new TreeSet<>();
		for (InetSocketAddress server : parser.getServerAddresses()) {
			hosts.add(server.getHostString().toLowerCase(Locale.ROOT) + ":" + server.getPort());
		}
		return new EnsembleAddress(hosts, Objects.requireNonNullElse(parser.getChrootPath(), ""));
	}

	/** One common host is enough, because members are added and replaced. */
	boolean isSameEnsemble(EnsembleAddress other) {
		return this.chroot.equals(other.chroot) && !Collections.disjoint(this.hosts, other.hosts);
	}

	@Override
	public String toString() {
		return String.join(",", this.hosts) + this.chroot;
	}

}
