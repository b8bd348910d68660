<?xml version="1.0" encoding="UTF-8"?>
<server description="The features with which Open Liberty verifies the tokens of an identity provider, and passes on client certificates">
  <featureManager>
    <feature>appSecurity-6.0</feature>
    <feature>mpJwt-2.1</feature>
  </featureManager>
</server>
