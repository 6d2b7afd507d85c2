/**
 * Runs one application in each shape in which teams build and deploy applications, with
 * and without Roster. Begin with {@code ShapesTests}.
 */
@NullMarked
package io.roster.shapes;

import org.jspecify.annotations.NullMarked;
