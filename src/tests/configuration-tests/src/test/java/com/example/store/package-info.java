/**
 * An ordinary application, whose code uses nothing of Roster.
 */
@NullMarked
package com.example.store;

import org.jspecify.annotations.NullMarked;
