apiVersion: orrery/v1
kind: Scenario
metadata:
  name: ca-illusion
  title: { en: "Is there a CA system?", ko: CA는 정말 있을까 }
  summary:
    en: Two databases that look like CA, until the link to one machine fails.
    ko: CA처럼 보이는 데이터베이스 둘, 머신 하나와 연결이 끊기기 전까지는요.
  topic: etcd
  level: 2
  minutes: 4
seed: 42
until: 14s
rate: 1
panels: [cap]
cluster:
  lab:
    nodes: 3
    near: 500us
    jitter: 200us
    lanes:
      - name: single
        preset: rdbms-single
        title: { en: One copy, ko: 사본 하나 }
      - name: copies
        preset: rdbms-2pc
        title: { en: "Three copies, all must agree", ko: "사본 셋, 모두 찬성해야" }
      # For the challenge.
      - name: fenced
        preset: voltdb-2s
        title: { en: "Three copies, a minority stops", ko: "사본 셋, 소수 쪽은 멈춤" }
    workload: { every: 600ms, reads: 0, readers: [n2], timeout: 800ms, start: 500ms, adds: none }
timeline:
  - { at: 2800ms, name: cut, do: partition, groups: [[n1, n2], [n3]] }
moments:
  agreed: { when: { event: { type: Response, to: copies/c1 } } }
  far: { when: { event: { type: Response, to: copies/c3 } } }
  asked: { when: { event: { type: Request, from: copies/c1 }, after: cut } }
  refused: { when: { event: { type: Response, to: copies/c1 }, after: asked } }
  silent: { when: { event: { type: answer, to: copies/c3 }, after: refused } }
poster: { moment: silent, plus: 1ms }
expect:
  - { at: 2790ms, path: lab.single.all.both.timedOut, equals: 0 }
  - { at: 2790ms, path: lab.copies.all.both.refused, equals: 0 }
  - { at: 2790ms, path: lab.copies.all.both.timedOut, equals: 0 }
  - { at: 9s, path: lab.single.B.both.ok, equals: 0 }
  - { at: 9s, path: lab.single.A.both.timedOut, equals: 0 }
  - { at: 9s, path: lab.copies.A.write.ok, equals: 0 }
  - { at: 9s, path: lab.copies.B.write.ok, equals: 0 }
  - { at: 9s, path: lab.copies.A.write.refused, atLeast: 3 }
  - { at: 9s, path: lab.copies.B.write.timedOut, atLeast: 1 }
  - { path: lab.fenced.A.write.ok, atLeast: 10 }
  - { path: lab.fenced.B.write.ok, equals: 0 }
  - { path: lab.fenced.B.both.refused, atLeast: 10 }
  - { path: lab.single.letters.p, equals: C }
  - { path: lab.copies.letters.p, equals: C }
  - { path: lab.fenced.letters.p, equals: C }
  - { path: lab.single.verdict.linearizable, equals: true }
  - { path: lab.copies.verdict.linearizable, equals: true }
  - { path: lab.fenced.verdict.linearizable, equals: true }
figure: stores
lesson:
  - stop: { moment: agreed, plus: 3ms }
    from: 499ms
    show: [first, second, names, owners, writers, values, answers]
    fly:
      - { type: Request, from: single/c1, first: 1 }
      - { type: Request, from: copies/c1, first: 1 }
      - { type: Prepare, to: copies/n2, first: 1 }
      - { type: Prepare, to: copies/n3, first: 1 }
      - { type: Vote, from: copies/n2, first: 1 }
      - { type: Vote, from: copies/n3, first: 1 }
      - { type: Response, to: copies/c1, first: 1 }
    clauses:
      - en: One database keeps x on one machine.
        ko: 한 데이터베이스는 x를 머신 한 대에 둬요.
      - en: The other says “ok” once all three copies agree.
        ko: 다른 쪽은 사본 셋이 모두 찬성해야 “ok”라고 해요.
        when: { moment: agreed }
    noteRef: E3
  - stop: { moment: far, plus: 5ms }
    from: 899ms
    show: [first, second, names, owners, writers, values, answers]
    fly:
      - { type: Request, from: single/c3, first: 1 }
      - { type: Request, from: copies/c3, first: 1 }
      - { type: Response, to: single/c3, first: 1 }
      - { type: Response, to: copies/c3, first: 1 }
    clauses:
      - en: Both are always right (C), and answer everyone (A).
        ko: 둘 다 언제나 옳고(C), 모두에게 답해요(A).
        when: { moment: far }
      - en: So they are called “CA”.
        ko: 그래서 “CA”라고들 불러요.
        when: { moment: far, plus: 5ms }
    noteRef: E3
  - stop: { moment: cut, plus: 20ms }
    from: { moment: cut, plus: -5ms }
    show: [first, second, names, owners, writers, values]
    clauses:
      - en: Then the link to n3 fails.
        ko: 그런데 n3으로 가는 연결이 끊겨요.
        when: { moment: cut }
    noteRef: E2
    notes:
      en: "If they are stuck, ask: how many copies must agree, and which side reaches that many?"
      ko: 막히면 이렇게 물어보세요. 사본 몇 개가 찬성해야 하고, 그만큼 닿는 쪽은 어디일까요?
    ask:
      kind: choice
      question:
        en: Where can one still write to the three copies?
        ko: 사본 셋에는 어느 쪽에서 아직 쓸 수 있을까요?
      reveal: 9s
      facts:
        a: { path: lab.copies.A.write.ok, at: 9s }
        b: { path: lab.copies.B.write.ok, at: 9s }
      options:
        - text: { en: On both sides, ko: 양쪽 모두 }
          if: { all: [{ fact: a, above: 0 }, { fact: b, above: 0 }] }
          because:
            en: Then the copies would differ, and C would be gone.
            ko: 그러면 사본이 서로 달라져서 C를 잃어요.
        - text: { en: On the larger side, ko: 큰 쪽에서만 }
          if: { fact: a, above: 0 }
          because:
            en: That is a majority’s rule. Here all must agree.
            ko: 그건 과반수의 규칙이에요. 여기서는 모두 찬성해야 해요.
        - text: { en: Nowhere, ko: 어디서도 못 써요 }
          because:
            en: Not in this run.
            ko: 이번 실행에서는 아니에요.
  - stop: { moment: silent }
    answers: true
    from: { moment: asked, plus: -1ms }
    show: [first, second, names, owners, writers, values, answers]
    fly:
      - { type: Request, from: copies/c1, first: 1 }
      - { type: Prepare, to: copies/n2, first: 1 }
      - { type: Prepare, to: copies/n3, first: 1 }
      - { type: Vote, from: copies/n2, first: 1 }
    clauses:
      - en: The question never reaches n3, so the write is refused.
        ko: n3에 물을 수 없으니 쓰기는 거절돼요.
        when: { moment: refused }
      - en: "The writer at n3 gets no answer."
        ko: "n3에서 쓰는 쪽은 답을 못 받아요."
        when: { moment: silent }
    noteRef: E2
  - stop: { moment: silent, plus: 1ms }
    clauses:
      - en: One copy still serves whoever reaches it.
        ko: 사본 하나는 닿는 쪽에라도 답해요.
      - en: With one machine cut off, three copies do less than one.
        ko: 머신 하나가 끊기니 사본 셋이 하나보다 못해요.
    noteRef: E3
  - stop: { moment: silent, plus: 2ms }
    show: [first, second, names, owners, writers, values, answers, letters]
    clauses:
      - en: Both stay right, and neither answers everyone.
        ko: 둘 다 옳지만, 어느 쪽도 모두에게 답하지는 못해요.
      - en: Under a cut, “CA” turns out to be CP.
        ko: 끊기고 보니 “CA”는 CP였어요.
    noteRef: E3
  - stop: { moment: silent, plus: 3ms }
    clauses:
      - en: "Any link can be cut, so no store on a network is “CA”."
        ko: "연결은 언제든 끊기니 네트워크 위에 “CA”는 없어요."
      - en: "The name fits only one machine without a network."
        ko: "그 말은 네트워크 없는 머신 한 대의 이야기예요."
    noteRef: E3
closing:
  takeaway:
    en: Nobody can choose to have no partition. “CA” means that copies were left out.
    ko: 분할이 없는 쪽을 고를 수는 없어요. “CA”는 복제를 뺐다는 뜻이에요.
  note: E3
  card:
    en: "“CA” describes a day without a cut. Under one, every store gives up C or A."
    ko: "“CA”는 끊기지 않은 날의 이야기예요. 끊기면 어느 저장소든 C나 A를 내려놓아요."
  challenge:
    en: "A third database has planned for a cut. Cut off n1 instead: which one still writes on the larger side?"
    ko: 셋째 데이터베이스는 끊길 때를 대비했어요. 이번에는 n1을 끊어 보세요. 큰 쪽에서 계속 쓰는 것은 어느 쪽일까요?
  because:
    en: "Only the third: its minority stops, so the majority may go on alone."
    ko: 셋째뿐이에요. 소수 쪽이 멈추니까 과반수가 따로 이어 갈 수 있어요.
  deeds:
    - label: { en: Cut off n1, ko: n1 끊기 }
      at: 2801ms
      after: 6s
      rests: true
      actions:
        - { do: heal }
        - { do: partition, groups: [[n1], [n2, n3]] }
lanes: [you, single, copies, fenced]
