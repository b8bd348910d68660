/** Runs random transactions on generated mappings of Hibernate, with and without a cache. Both must give the same answers and rows. */
@NullMarked
package io.concord.it.mappings;

import org.jspecify.annotations.NullMarked;
