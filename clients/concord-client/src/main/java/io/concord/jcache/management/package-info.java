/**
 * The MBeans of a cache: its configuration and its statistics, under the names of JSR-107. The client counts the statistics, so
 * they cover only the calls of this JVM.
 */
@NullMarked
package io.concord.jcache.management;

import org.jspecify.annotations.NullMarked;
