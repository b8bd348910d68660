<?xml version="1.0" encoding="UTF-8"?>
<server description="Replaces logins.xml in a node without an identity provider and client certificates">
  <!-- mpMetrics loads LTPA, too, and LTPA has no switch. With a filter that matches no service, OSGi does not activate it. -->
  <ltpa locationService.target="(id=none)"/>
</server>
