package io.roster.config.spring.beans;

/**
 * Keeps the properties, and copies nothing. It is not nested, so that another class
 * loader can define it.
 */
record Timetable(OldCopiesTests.Ride ride) {
}
