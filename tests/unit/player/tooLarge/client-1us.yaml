apiVersion: orrery/v1
kind: Scenario
metadata: { name: client-1us, title: A request each microsecond }
until: 1h
cluster: { clients: [{ name: c, loop: open, every: 1us, op: put, key: x }] }
