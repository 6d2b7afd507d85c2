package com.example.rental;

/**
 * The event that a method publishes while it should hold a lock.
 *
 * @param method the kind of the method
 * @param lock the name of the lock, without the application's name
 */
record LockedWork(String method, String lock) {
}
