package io.roster.benchmark;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Arrays;
import java.util.List;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a gRPC target such as {@code ports:///9001,9002} to a fixed list of loopback
 * addresses.
 */
final class PortListResolver extends NameResolverProvider {

	static final String SCHEME = "ports";

	@Override
	public String getDefaultScheme() {
		return SCHEME;
	}

	@Override
	protected boolean isAvailable() {
		return true;
	}

	@Override
	protected int priority() {
		return 0;
	}

	@Override
	public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args arguments) {
		if (!SCHEME.equals(target.getScheme())) {
			return null;
		}
		List<EquivalentAddressGroup> addresses = Arrays.stream(target.getPath().substring(1).split(",", -1))
			.map((port) -> new EquivalentAddressGroup(new InetSocketAddress(CallBackends.HOST, Integer.parseInt(port))))
			.toList();
		return new NameResolver() {

			@Override
			public String getServiceAuthority() {
				return SCHEME;
			}

			@Override
			public void start(Listener2 listener) {
				listener
					.onResult(ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(addresses)).build());
			}

			@Override
			public void shutdown() {
			}

		};
	}

}
