/**
 * The backup file: its contents and their binary format. It can be read and checked without a cluster; a restore sends its
 * records unchanged.
 */
@NullMarked
package io.concord.core.backup;

import org.jspecify.annotations.NullMarked;
