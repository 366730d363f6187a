apiVersion: orrery/v1
kind: Scenario
engine: 20
metadata:
  name: try-partition
  title: { en: "Partitions: CAP, PACELC", ko: "네트워크 분할: CAP, PACELC" }
  summary:
    en: One cut goes through etcd and Cassandra. One stops answering, and the other answers with an old value.
    ko: etcd와 Cassandra의 연결을 한 번에 끊어요. 한쪽은 응답을 멈추고, 다른 쪽은 오래된 값으로 응답해요.
  topic: etcd
  relatedLesson: cap-side-by-side
tries:
  - text: { en: "Cut, write, and read", ko: "연결을 끊고, 쓰고, 읽기" }
    outcome: staleRead
    handle: cut
  - text: { en: "Heal it", ko: "다시 연결하기" }
    outcome: caughtUp
  - text: { en: "Drag Frankfurt away", ko: "프랑크푸르트를 멀리 옮기기" }
    outcome: distancePaid
seed: 42
until: 5s
poster: 3s
cluster:
  lab:
    nodes: 3
    regions: [[n1, n2], [n3]]
    near: 500us
    far: 10ms
    lanes:
      - { name: etcd, preset: etcd-linearizable }
      - { name: cassandra, preset: cassandra-one }
    workload: { stop: 0s }
timeline:
  - { at: 2s, do: send, node: n1, key: price, value: "10" }
