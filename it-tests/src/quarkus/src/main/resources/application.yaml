"%prod":
  concord:
    config:
      copy: copies
"%staging":
  concord:
    config:
      prefix: config/staging/
