apiVersion: orrery/v1
kind: Scenario
metadata:
  name: found
  title:
    en: event role to=leader 2 times
    ko: event role to=leader 2 times
  summary:
    en: |-
      seed 1
      0.396 s: stop e2
      1.340 s: event role to=leader 2 times
    ko: |-
      시드 1
      0.396 s: e2 정지
      1.340 s: event role to=leader 2 times
until: 6s
cluster:
  etcd:
    members: 3
seed: 1
timeline:
  - at: 396970us
    do: crash
    target: e2
lesson:
  - stop: 198485us
    say:
      en: seed 1
      ko: 시드 1
  - stop: 496970us
    say:
      en: "0.396 s: stop e2"
      ko: "0.396 s: e2 정지"
  - stop: 1340150us
    say:
      en: "1.340 s: event role to=leader 2 times"
      ko: "1.340 s: event role to=leader 2 times"
