metadata:
  categories: [data]
  keywords: [cache, concord]
  config: [quarkus.concord.]
