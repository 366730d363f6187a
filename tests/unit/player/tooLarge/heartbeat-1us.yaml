apiVersion: orrery/v1
kind: Scenario
metadata: { name: heartbeat-1us, title: A heartbeat each microsecond }
until: 1h
cluster: { etcd: { heartbeat: 1us, election: 10us } }
