/** Tests of what users write around their databases. The module has no other code. */
@NullMarked
package io.roster.databasetests;

import org.jspecify.annotations.NullMarked;
