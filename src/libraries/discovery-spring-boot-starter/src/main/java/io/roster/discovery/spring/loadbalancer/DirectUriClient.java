package io.roster.discovery.spring.loadbalancer;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.blocking.client.BlockingLoadBalancerClient;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

/**
 * Appends a plain path directly to the address of the instance. The result equals Spring
 * Cloud's, which takes the URI apart first. Spring Cloud still builds all other URIs,
 * because it may reorder or encode their parts.
 * <p>
 * This class is public and not final, so that applications can advise the bean.
 */
public class DirectUriClient extends BlockingLoadBalancerClient {

	protected DirectUriClient(LoadBalancerClientFactory factory) {
		super(factory);
	}

	@Override
	public URI reconstructURI(ServiceInstance instance, URI original) {
		URI direct = (instance != null && hasOnlyPlainPath(original)) ? appendPath(instance, original) : null;
		return (direct != null) ? direct : super.reconstructURI(instance, original);
	}

	private static boolean hasOnlyPlainPath(URI uri) {
		boolean onlyPath = uri.getRawUserInfo() == null && uri.getRawQuery() == null && uri.getRawFragment() == null;
		return onlyPath && isHttp(uri.getScheme()) && uri.getHost() != null && !uri.getRawPath().contains("//")
				&& uri.toASCIIString().equals(uri.toString());
	}

	/** Returns {@code null} unless the instance's address fits into a URI as it is. */
	private static @Nullable URI appendPath(ServiceInstance instance, URI original) {
		String defaultScheme = instance.isSecure() ? "https" : original.getScheme();
		String scheme = Objects.requireNonNullElse(instance.getScheme(), defaultScheme);
		String host = instance.getHost();
		if (!isHttp(scheme) || host == null || host.contains("%") || instance.getPort() < 0) {
			return null;
		}
		try {
			URI uri = new URI(scheme + "://" + host + ':' + instance.getPort() + original.getRawPath());
			return host.equals(uri.getHost()) ? uri : null;
		}
		catch (URISyntaxException _) {
			return null;
		}
	}

	private static boolean isHttp(@Nullable String scheme) {
		return "http".equals(scheme) || "https".equals(scheme);
	}

}
