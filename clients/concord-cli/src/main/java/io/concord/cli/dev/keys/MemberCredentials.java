package io.concord.cli.dev.keys;

import java.nio.file.Path;

/**
 * The certificates with which a node proves to the other nodes that it is a member.
 *
 * @param keystore PKCS12 file with the node's key and its certificate
 * @param truststore PKCS12 file with the certificate of the cluster's authority
 * @param passwordFile file with the password of both
 */
public record MemberCredentials(Path keystore, Path truststore, Path passwordFile) {}
