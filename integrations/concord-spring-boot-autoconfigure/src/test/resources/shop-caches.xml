<config xmlns="http://www.ehcache.org/v3">
  <cache alias="prices">
    <expiry><ttl unit="hours">1</ttl></expiry>
    <heap>5</heap>
  </cache>
  <cache alias="shelves">
    <key-type>org.springframework.cache.interceptor.SimpleKey</key-type>
    <value-type>java.util.Collection</value-type>
    <heap>5</heap>
  </cache>
</config>
