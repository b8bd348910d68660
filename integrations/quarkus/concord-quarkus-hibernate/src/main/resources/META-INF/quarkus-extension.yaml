metadata:
  unlisted: true
