package io.roster.benchmark;

import java.util.Arrays;

/**
 * The cost of one call, as the mean of one turn.
 *
 * @param micros the CPU time, with garbage collection and without the compilers
 * @param bytes the bytes allocated on the heap
 * @param compilerMicros the CPU time of the compilers, which is small in a warm JVM
 */
record CallCost(double micros, double bytes, double compilerMicros) {

	static CallCost parse(String line) {
		double[] numbers = Arrays.stream(line.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
		return new CallCost(numbers[0], numbers[1], numbers[2]);
	}

	String line() {
		return this.micros + " " + this.bytes + " " + this.compilerMicros;
	}

}
