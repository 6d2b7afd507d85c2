/**
 * An application that registers, calls by name, takes a pushed value and runs locked
 * methods. Each of its callbacks reads a resource. It also runs without Roster's jars,
 * because Java ignores an annotation whose class is missing.
 */
@NullMarked
package com.example.rental;

import org.jspecify.annotations.NullMarked;
