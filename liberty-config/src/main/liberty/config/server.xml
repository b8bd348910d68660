<?xml version="1.0" encoding="UTF-8"?>
<server description="One Concord node">
  <featureManager>
    <feature>restfulWS-4.0</feature>
    <feature>jsonp-2.1</feature>
    <feature>websocket-2.2</feature>
    <feature>cdi-4.1</feature>
    <feature>transportSecurity-1.0</feature>
    <feature>mpConfig-3.1</feature>
    <feature>mpHealth-4.0</feature>
    <feature>mpMetrics-5.1</feature>
    <feature>bells-1.0</feature>
    <!-- Part of Concord, in usr/extension: keeps some messages of Open Liberty out of the logs, see 'logging' below. -->
    <feature>usr:concordMessages-1.0</feature>
  </featureManager>

  <!-- Without an identity provider and client certificates, concord-server sets this to no-logins.xml. Open Liberty then creates no LTPA keys. -->
  <variable name="logins.file" defaultValue="logins.xml"/>
  <include location="${logins.file}"/>
  <!-- Open Liberty caches its configuration. It notices a changed variable in an attribute such as this one, but not in an include. -->
  <library id="concordLogins" description="${logins.file}"/>

  <!-- Environment variables override these defaults: CONCORD_HTTP_PORT sets concord.http.port. -->
  <variable name="concord.http.host" defaultValue="127.0.0.1"/>
  <variable name="concord.http.port" defaultValue="9080"/>
  <variable name="concord.http.read-timeout-millis" defaultValue="30000"/>
  <variable name="concord.http.write-timeout-millis" defaultValue="30000"/>
  <variable name="concord.https.host" defaultValue="127.0.0.1"/>
  <variable name="concord.https.port" defaultValue="9443"/>
  <variable name="concord.https.client-authentication" defaultValue="none"/>
  <variable name="concord.log.console-format" defaultValue="json"/>
  <variable name="concord.auth.clock-skew-seconds" defaultValue="30"/>
  <variable name="concord.auth.token-age-seconds-max" defaultValue="0"/>
  <variable name="concord.audit.file" defaultValue="${server.output.dir}/logs/audit.jsonl"/>
  <variable name="concord.raft.stack" defaultValue="${server.config.dir}/concord-stack.xml"/>
  <!-- Directory of the key store that Concord writes for Open Liberty. Not a setting; do not change it. -->
  <variable name="certificates.directory" defaultValue="${server.output.dir}/resources/security"/>

  <!-- HTTPS and plain HTTP have an endpoint each, so that plain HTTP can stay on loopback. -->
  <httpEndpoint id="defaultHttpEndpoint" host="${concord.https.host}" httpPort="-1" httpsPort="${concord.https.port}"
                protocolVersion="http/1.1" httpOptionsRef="concordHttp" tcpOptionsRef="concordTcp" headersRef="httpsHeaders">
    <!-- Selects one of the three ssl elements below: https-none, https-optional or https-required. -->
    <sslOptions sslRef="https-${concord.https.client-authentication}"/>
  </httpEndpoint>
  <httpEndpoint id="plainHttpEndpoint" host="${concord.http.host}" httpPort="${concord.http.port}" httpsPort="-1"
                protocolVersion="http/1.1" httpOptionsRef="concordHttp" tcpOptionsRef="concordTcp" headersRef="httpHeaders"/>

  <!-- MessageSizeLimit limits all request bodies. Concord has lower limits, which its error responses explain.
       Open Liberty drops fractions of a second from both timeouts, so 999 ms are added: 900 ms become 1 s, and 1000 ms stay
       1 s. Only variables without a hyphen can be added to, therefore readMillis and writeMillis.
       RemoveCLHeaderInTempStatusRespRFC7230compat leaves out the Content-Length of a 204, which RFC 9110 (8.6) forbids. -->
  <httpOptions id="concordHttp" persistTimeout="11m"
               readMillis="${concord.http.read-timeout-millis}" readTimeout="${readMillis+999}ms"
               writeMillis="${concord.http.write-timeout-millis}" writeTimeout="${writeMillis+999}ms"
               MessageSizeLimit="16777216" limitNumHeaders="100" limitFieldSize="32768" AutoDecompression="false"
               removeServerHeader="true" RemoveCLHeaderInTempStatusRespRFC7230compat="true"/>
  <tcpOptions id="concordTcp" soReuseAddr="true" inactivityTimeout="${concord.http.read-timeout-millis}ms"/>

  <!-- Default headers of all responses, including those of Open Liberty itself. Concord's own headers override them. -->
  <headers id="httpHeaders">
    <setIfMissing>X-Content-Type-Options: nosniff</setIfMissing>
    <setIfMissing>Cache-Control: no-store</setIfMissing>
    <setIfMissing>Referrer-Policy: no-referrer</setIfMissing>
    <setIfMissing>Content-Security-Policy: default-src 'none'; frame-ancestors 'none'</setIfMissing>
    <setIfMissing>Cross-Origin-Resource-Policy: same-origin</setIfMissing>
  </headers>
  <headers id="httpsHeaders">
    <setIfMissing>X-Content-Type-Options: nosniff</setIfMissing>
    <setIfMissing>Cache-Control: no-store</setIfMissing>
    <setIfMissing>Referrer-Policy: no-referrer</setIfMissing>
    <setIfMissing>Content-Security-Policy: default-src 'none'; frame-ancestors 'none'</setIfMissing>
    <setIfMissing>Cross-Origin-Resource-Policy: same-origin</setIfMissing>
    <setIfMissing>Strict-Transport-Security: max-age=31536000</setIfMissing>
  </headers>

  <!-- Ignores headers in which a client or proxy claims another port, address or certificate for a request. -->
  <httpDispatcher enableWelcomePage="false" trustedHeaderOrigin="none" trustedSensitiveHeaderOrigin="none"/>

  <!-- Concord writes the configured key, its certificate and the authorities of client certificates into this key store,
       after it has checked them. If the file is missing at the start, Open Liberty creates it with a certificate of its own. -->
  <variable name="ltpa_keys_password" defaultValue="${keystore_password}"/>
  <ltpa keysPassword="${ltpa_keys_password}"/>
  <keyStore id="defaultKeyStore" location="${certificates.directory}/https.p12" type="PKCS12" password="${keystore_password}"
            updateTrigger="mbean"/>
  <variable name="https.ciphers"
            value="TLS_AES_256_GCM_SHA384 TLS_AES_128_GCM_SHA256 TLS_CHACHA20_POLY1305_SHA256 TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256 TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256 TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"/>
  <ssl id="https-none" keyStoreRef="defaultKeyStore" sslProtocol="TLSv1.3,TLSv1.2" enabledCiphers="${https.ciphers}"
       enforceCipherOrder="true"/>
  <ssl id="https-optional" keyStoreRef="defaultKeyStore" clientAuthenticationSupported="true"
       sslProtocol="TLSv1.3,TLSv1.2" enabledCiphers="${https.ciphers}" enforceCipherOrder="true"/>
  <ssl id="https-required" keyStoreRef="defaultKeyStore" clientAuthentication="true"
       sslProtocol="TLSv1.3,TLSv1.2" enabledCiphers="${https.ciphers}" enforceCipherOrder="true"/>
  <!-- For Open Liberty's own requests, for example for an identity provider's keys. Trusts the authorities of the JDK. -->
  <ssl id="defaultSSLConfig" keyStoreRef="defaultKeyStore" trustDefaultCerts="true" sslProtocol="TLSv1.3,TLSv1.2"
       verifyHostname="true"/>

  <!-- Concord protects /metrics itself (concord.metrics.role), because Open Liberty cannot verify Concord's own tokens. -->
  <mpMetrics authentication="false"/>
  <!-- Leaves out Open Liberty's request statistics, which cost 24 µs a request. Concord has its own. -->
  <monitor filter="JVM,ThreadPool"/>

  <!-- Open Liberty's messages about refused requests and handshakes can contain a token, a stack trace, or text from an
       attacker. The feature concordMessages-1.0 drops them; hideMessage would still write them to trace.log. Concord's
       metrics count such requests. JSON keeps any other text from clients on one line. -->
  <logging messageFormat="json" consoleFormat="${concord.log.console-format}"
           traceSpecification="*=info:org.jboss.resteasy.*=fatal:com.ibm.ws.webcontainer40.srt=severe"/>

  <!-- Concord checks permissions itself. Open Liberty only verifies tokens of an identity provider when Concord requests it,
       once for each token. Concord reads the groups, so groupNameAttribute names a claim that is always text.
       tokenHeader overrides mp.jwt.token.header, because Concord reads no cookie. -->
  <webAppSecurity singleSignonEnabled="false" useAuthenticationDataForUnprotectedResource="false"/>
  <mpJwt id="concordJwt" clockSkew="${concord.auth.clock-skew-seconds}s" tokenAge="${concord.auth.token-age-seconds-max}s"
         userNameAttribute="sub" groupNameAttribute="iss" tokenHeader="Authorization" ignoreApplicationAuthMethod="true"/>

  <!-- Concord's checks of requests for /health and /metrics, which Open Liberty serves. -->
  <library id="concordGate">
    <fileset dir="${server.config.dir}/gate" includes="*.jar"/>
  </library>
  <bell libraryRef="concordGate" service="jakarta.servlet.ServletContainerInitializer"/>

  <!-- Concord itself checks encoded dots and slashes in paths. Open Liberty's error page for them would show names of its
       classes. With deferServletLoad, Open Liberty would open its ports and hold requests while JAX-RS starts. -->
  <webContainer skipEncodedCharVerification="true" deferServletLoad="false"/>

  <!-- Open Liberty would write plugin-cfg.xml for IBM's web server at each start, and has no switch for that. With a filter that
       matches no service, OSGi does not activate the writer. -->
  <pluginConfiguration locationService.target="(id=none)"/>

  <!-- Open Liberty opens its ports after this time, and an application that starts later finds them in use. -->
  <applicationManager startTimeout="10m" stopTimeout="30s"/>
  <applicationMonitor updateTrigger="disabled" dropinsEnabled="false"/>
  <config updateTrigger="disabled"/>

  <webApplication id="concord" name="concord" location="concord-server.war" contextRoot="/"/>
</server>
