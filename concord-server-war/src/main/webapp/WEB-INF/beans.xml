<?xml version="1.0" encoding="UTF-8"?>
<beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.1" bean-discovery-mode="annotated">
  <scan>
    <!-- "!" is Weld's word for "is not set". -->
    <exclude name="io.concord.server.ops.NodeHealth">
      <if-system-property name="!io.concord.shipped-server"/>
    </exclude>
  </scan>
</beans>
