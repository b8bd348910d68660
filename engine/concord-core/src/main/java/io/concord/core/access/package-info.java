/**
 * Access rules: they grant verbs on patterns of namespaces and keys to groups, subjects and holders of claims. This package
 * decides whether they cover what an operation needs, and defines their binary format. Its functions are pure: the same rules,
 * identity and permission give the same answer.
 */
@NullMarked
package io.concord.core.access;

import org.jspecify.annotations.NullMarked;
