cluster:
  nodes: 3
  calls:
    web: [api] # the namespace default
    shop/cart: [{ host: db, port: 5432 }, { host: cache.data.svc, port: 6379, optional: true }]
