package io.roster.command.job;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;

/**
 * A signal that asks a process to stop.
 */
public enum StopSignal {

	HUP(1), INT(2), TERM(15);

	private final int number;

	StopSignal(int number) {
		this.number = number;
	}

	/** What a shell reports for a process that this signal has ended. */
	public int exitCode() {
		return 128 + this.number;
	}

	/**
	 * Calls the handler instead of ending this process, on a new thread for each signal.
	 * A signal that the caller ignores stays ignored, as after {@code nohup}. Uses
	 * reflection, because javac warns of every direct use of {@code sun.misc}.
	 */
	public void handle(Consumer<StopSignal> handler) throws ReflectiveOperationException {
		Class<?> signalType = Class.forName("sun.misc.Signal");
		Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
		InvocationHandler call = (proxy, method, arguments) -> {
			handler.accept(this);
			return null;
		};
		signalType.getMethod("handle", signalType, handlerType)
			.invoke(null, signalType.getConstructor(String.class).newInstance(name()),
					Proxy.newProxyInstance(StopSignal.class.getClassLoader(), new Class<?>[] { handlerType }, call));
	}

}
