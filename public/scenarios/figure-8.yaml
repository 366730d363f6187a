apiVersion: orrery/v1
kind: Scenario
metadata:
  name: figure-8
  title: { en: "Figure 8: counting is not enough", ko: "그림 8: 세기만 해서는 안 되는 이유" }
  summary:
    en: Without one rule of Raft, a write that had its “ok” is lost.
    ko: Raft의 규칙 하나를 끄면 “ok”를 받은 쓰기가 사라져요.
  question: { en: Is a majority always enough?, ko: 과반수면 언제나 충분할까요? }
  topic: etcd
  level: 3
  minutes: 6
seed: 42
until: 7s
rate: 0.25
panels: [raft]
cluster:
  etcd:
    # The paper's Raft knows neither pre-vote nor the quorum check.
    preset: etcd-3.4
    preVote: false
    checkQuorum: false
    initialElectionTickAdvance: false
    members: 5
    # Nobody stands for election but those whom the timeline sets off.
    election: 2s
    # As in the figure, all agree on the first entry.
    history:
      - { term: 1, entries: 1 }
    # One entry at a time, so that the old one may arrive without the new one behind it.
    maxSizePerMessage: 0
    rules: { ownTermCommit: false }
  network:
    # The paper's messages travel alone: what a cut ends never comes.
    raw: true
    latency: { min: 4ms, max: 8ms }
    clientLatency: 1ms
  clients:
    - { name: writer, title: { en: writer, ko: 쓰는 쪽 } }
    # It has no title and is not drawn.
    - name: other
timeline:
  - { at: 200ms, do: fire, target: e1, event: TIMER_FIRED }
  # (a) e1 gets x to e2 only. The writer stands at e2, which will be there to answer.
  - { at: 600ms, name: apart, do: partition, groups: [[e1, e2], [e3, e4, e5]] }
  - { at: 700ms, name: write, do: put, client: writer, member: e2, key: x, value: 1, timeout: 2s }
  - { at: 900ms, name: crash-a, do: crash, target: e1 }
  # (b) e5 leads by the votes of e3 and e4, and takes a write that reaches nobody.
  - { at: 1000ms, name: push-b, do: fire, target: e5, event: TIMER_FIRED }
  # The cut moves an instant later, so that a step can end between the two.
  - when: { leader: [e5], after: push-b }
    plus: 1ms
    do: partition
    groups: [[e1, e2, e3, e4], [e5]]
  - { at: 1150ms, name: other, do: put, client: other, member: e5, key: y, value: 1 }
  - { at: 1300ms, name: crash-b, do: crash, target: e5 }
  # (c) e1 is back, leads by the votes of e2 and e3, and goes on copying. Its first try fails: e3 has voted in that term.
  - { at: 1400ms, do: restart, target: e1 }
  - { at: 1400ms, do: partition, groups: [[e1, e2, e3], [e4, e5]] }
  - { at: 1450ms, do: fire, target: e1, event: TIMER_FIRED }
  - { at: 1550ms, name: push-c, do: fire, target: e1, event: TIMER_FIRED }
  # As soon as e3 has said that it holds x, it hears nothing more: the entry of e1's new term does not reach it.
  - when: { event: { type: AppResp, from: e3, to: e1 }, after: copied }
    name: cut
    do: cut
    from: e1
    to: e3
  # (d) Two of five stop. e5 is back, and needs two tries as well.
  - { when: { action: cut }, plus: 200ms, name: crash-c, do: crash, target: e1 }
  - { when: { action: cut }, plus: 200ms, do: crash, target: e2 }
  - { when: { action: cut }, plus: 300ms, do: heal }
  - { when: { action: cut }, plus: 300ms, name: back, do: restart, target: e5 }
  - { when: { action: cut }, plus: 350ms, do: fire, target: e5, event: TIMER_FIRED }
  - { when: { action: cut }, plus: 450ms, name: push-d, do: fire, target: e5, event: TIMER_FIRED }
  # The same once more, with the rule. e1 and e2 have committed what the others have dropped: only empty disks mend that.
  - { at: 2700ms, do: wipe, target: e1 }
  - { at: 2700ms, do: wipe, target: e2 }
  - { at: 2800ms, do: startMember, target: e1, clusterState: existing }
  - { at: 2800ms, do: startMember, target: e2, clusterState: existing }
  - { at: 3300ms, do: transfer, to: e1 }
  - { at: 3500ms, name: rule-on, do: set, rule: ownTermCommit, to: true }
  - { at: 3600ms, do: partition, groups: [[e1, e2], [e3, e4, e5]] }
  - {
      at: 3700ms,
      name: write-2,
      do: put,
      client: writer,
      member: e2,
      key: x,
      value: 2,
      timeout: 2s,
    }
  - { at: 3900ms, name: crash-a-2, do: crash, target: e1 }
  - { at: 4000ms, name: push-b-2, do: fire, target: e5, event: TIMER_FIRED }
  - { when: { leader: [e5], after: push-b-2 }, do: partition, groups: [[e1, e2, e3, e4], [e5]] }
  - { at: 4150ms, name: other-2, do: put, client: other, member: e5, key: y, value: 2 }
  - { at: 4300ms, name: crash-b-2, do: crash, target: e5 }
  - { at: 4400ms, do: restart, target: e1 }
  - { at: 4400ms, do: partition, groups: [[e1, e2, e3], [e4, e5]] }
  - { at: 4450ms, do: fire, target: e1, event: TIMER_FIRED }
  - { at: 4550ms, name: push-c-2, do: fire, target: e1, event: TIMER_FIRED }
  - when: { event: { type: AppResp, from: e3, to: e1 }, after: copied-2 }
    name: cut-2
    do: cut
    from: e1
    to: e3
  # This time e1 lives until its own entry has reached e3.
  - { at: 4800ms, name: mended, do: heal }
  - { at: 4800ms, do: partition, groups: [[e1, e2, e3], [e4, e5]] }
  - { at: 5200ms, name: crash-c-2, do: crash, target: e1 }
  - { at: 5200ms, do: crash, target: e2 }
  - { at: 5300ms, do: heal }
  - { at: 5300ms, name: back-2, do: restart, target: e5 }
  - { at: 5350ms, do: fire, target: e5, event: TIMER_FIRED }
  - { at: 5450ms, name: push-d-2, do: fire, target: e5, event: TIMER_FIRED }
  - { at: 5700ms, name: push-e, do: fire, target: e3, event: TIMER_FIRED }
moments:
  stored: { when: { event: { type: append, member: e2 }, after: write } }
  leads-b: { when: { leader: [e5] } }
  noted: { when: { event: { type: append, member: e5 }, after: other } }
  leads-c: { when: { event: { type: role, where: { to: leader } }, after: push-c } }
  copied: { when: { event: { type: append, member: e3 }, after: push-c } }
  told:
    { when: { event: { type: answer, where: { client: writer, label: put x=1, outcome: ok } } } }
  leads-d: { when: { event: { type: role, where: { to: leader } }, after: crash-c } }
  struck: { when: { event: { type: truncate, member: e3 }, after: leads-d } }
  settled: { when: { commit: { member: e5, label: y=1 } } }
  leads-c-2: { when: { event: { type: role, where: { to: leader } }, after: push-c-2 } }
  copied-2: { when: { event: { type: append, member: e3 }, after: push-c-2 } }
  told-2:
    { when: { event: { type: answer, where: { client: writer, label: put x=2, outcome: ok } } } }
  covered: { when: { event: { type: append, member: e3 }, after: mended } }
  denied: { when: { event: { type: VoteResp, from: e3, to: e5 }, after: back-2 } }
  leads-e: { when: { event: { type: role, where: { to: leader } }, after: crash-c-2 } }
  kept: { when: { commit: { member: e5, label: x=2 } } }
poster: { moment: copied, plus: 1ms }
expect:
  - { at: { moment: stored, plus: 50ms }, path: etcd.members.e3.last, equals: 2 }
  - { at: { moment: told }, path: etcd.members.e2.keys.x, equals: "1" }
  - { at: { moment: leads-d, plus: -1ms }, path: raft.violations, equals: 0 }
  - { at: { moment: leads-d }, path: raft.violations, atLeast: 1 }
  - { path: raft.broken.0, equals: Leader Completeness }
  - { at: { moment: settled }, path: etcd.leader, equals: e5 }
  - { at: { moment: rule-on }, path: etcd.members.e3.keys.y, equals: "1" }
  - { at: { moment: covered }, path: clients.writer.ok, equals: 1 }
  - { path: clients.writer.ok, equals: 2 }
  - { path: etcd.members.e5.keys.x, equals: "2" }
  - { path: etcd.members.e5.keys.y, equals: "1" }
  - { path: etcd.leader, equals: e3 }
figure: ring
lesson:
  - stop: 550ms
    from: 550ms
    show: [members, ownTermCommit, entries, latest, clients, titled]
    clauses:
      - en: "An “ok” is a promise: this write will stay."
        ko: "“ok”는 이 쓰기가 남는다는 약속이에요."
      - en: "We switch off one rule of Raft, and see that promise break."
        ko: "Raft의 규칙 하나를 끄고, 약속이 깨지는 것을 볼게요."
    noteRef: E5
  - stop: { moment: apart, plus: 10ms }
    facts:
      old: { path: etcd.members.e1.term, at: { moment: stored } }
    clauses:
      - en: "Each election begins a new term. e1 leads term {old}."
        ko: "선거마다 새 임기가 시작돼요. e1은 임기 {old}의 리더예요."
      - en: "A cut leaves it only e2."
        ko: "끊겨서 곁에는 e2뿐이에요."
        when: { moment: apart }
    noteRef: E5
  - stop: { moment: stored, plus: 20ms }
    from: { moment: write }
    facts:
      old: { path: etcd.members.e1.term, at: { moment: stored } }
    fly: [{ type: Prop, from: e2 }, { type: App, label: x=1, first: 4 }]
    clauses:
      - en: "x=1 is stamped with that term, {old}."
        ko: "x=1에는 지금의 임기 {old:이/가} 찍혀요."
      - en: "Two copies of five: no “ok” yet."
        ko: "사본이 다섯 중 둘이라 아직 “ok”는 없어요."
        when: { moment: stored }
    noteRef: E5
  - stop: { moment: leads-b }
    lasts: 3s
    facts:
      mid: { path: etcd.members.e5.term, at: { moment: leads-b } }
    clauses:
      - en: "e1 stops."
        ko: "e1이 멈춰요."
        when: { moment: crash-a, plus: 1ms }
      - en: "The other side elects e5, for term {mid}."
        ko: "건너편은 e5를 임기 {mid}의 리더로 뽑아요."
        when: { moment: leads-b }
    noteRef: E5
  - stop: { moment: noted, plus: 1ms }
    lasts: 3s
    facts:
      mid: { path: etcd.members.e5.term, at: { moment: leads-b } }
    clauses:
      - en: "Now e5 is cut off."
        ko: "이번에는 e5가 끊겨요."
        when: { moment: leads-b, plus: 2ms }
      - en: "It alone notes another write, y=1, stamped term {mid}."
        ko: "다른 쓰기 y=1을 임기 {mid:으로/로} 혼자만 적어요."
        when: { moment: noted }
    noteRef: E5
  - stop: { moment: leads-c }
    lasts: 3s
    facts:
      now: { path: etcd.members.e1.term, at: { moment: copied } }
    clauses:
      - en: "e5 stops too."
        ko: "e5도 멈춰요."
        when: { moment: crash-b, plus: 1ms }
      - en: "e1 returns, reaches e2 and e3, and wins term {now}."
        ko: "돌아온 e1이 e2, e3과 이어져 임기 {now}의 리더가 돼요."
        when: { moment: leads-c }
    noteRef: E5
  - stop: { moment: told }
    fly:
      - { type: App, from: e1, to: e3, label: x=1, first: 1 }
      - { type: Response, to: writer }
    clauses:
      - en: "e1 copies its old x=1 to e3."
        ko: "e1이 예전의 x=1을 e3에 복사해요."
      - en: "Three of five are a majority: the writer gets its “ok”."
        ko: "다섯 중 셋, 과반수라서 “ok”가 나가요."
        when: { moment: told }
    noteRef: E5
  - stop: { moment: back, plus: 10ms }
    lasts: 3s
    clauses:
      - en: "e1 and e2 stop."
        ko: "e1과 e2가 멈춰요."
        when: { moment: crash-c, plus: 1ms }
      - en: "The cut heals, and e5 is back. A leader is needed."
        ko: "다시 이어지고 e5가 돌아와요. 리더가 필요해요."
        when: { moment: back }
    noteRef: E5
  - stop: { moment: back, plus: 11ms }
    clauses:
      - en: "Nobody votes for one whose last stamp is older than their own."
        ko: "마지막 임기가 자기보다 낡은 후보는 안 뽑아요."
    noteRef: E5
    notes:
      en: "If they are stuck, ask: would e5 vote for e3?"
      ko: 막히면 이렇게 물어보세요. e5는 e3을 뽑을까요?
    ask:
      kind: choice
      at: members
      question: { en: Who gets all three votes?, ko: 누가 세 표를 다 얻을까요? }
      reveal: { moment: leads-d }
      options:
        - text: { en: "e3, with the promised x=1", ko: 약속한 x=1을 가진 e3 }
          if: { path: etcd.members.e3.role, equals: leader }
          because:
            en: Its stamp is older than e5’s, so e5 would say no.
            ko: 찍힌 임기가 e5보다 낡아서 e5가 표를 주지 않아요.
        - text: { en: "e5, with its lonely y=1", ko: y=1을 혼자 가진 e5 }
          if: { path: etcd.members.e5.role, equals: leader }
  - stop: { moment: leads-d }
    answers: true
    from: { moment: push-d }
    facts:
      old: { path: etcd.members.e1.term, at: { moment: stored } }
      mid: { path: etcd.members.e5.term, at: { moment: leads-b } }
    fly: [{ type: VoteResp, to: e5, first: 2 }]
    clauses:
      - en: "e5 wins: its stamp, term {mid}, beats term {old}."
        ko: "e5예요. 임기 {mid:이/가} 임기 {old}보다 새로우니까요."
        when: { moment: leads-d }
    noteRef: E5
  - stop: { moment: settled }
    fly:
      - { type: App, from: e5, to: e3, label: y=1, first: 1 }
      - { type: App, from: e5, to: e4, label: y=1, first: 1 }
    clauses:
      - en: "A leader’s log overwrites the others: y=1 replaces x=1."
        ko: "리더의 로그가 기준이라 y=1이 x=1을 밀어내요."
        when: { moment: struck }
      - en: "x=1 had its “ok”, and is lost."
        ko: "“ok”를 받은 x=1이 사라졌어요."
        when: { moment: settled }
    noteRef: E5
  - stop: { moment: settled, plus: 1ms }
    clauses:
      - en: "Three copies were not safe, because their stamp was old."
        ko: "사본이 셋이어도 찍힌 임기가 낡아서 위험했어요."
      - en: "One member with a newer stamp could still be elected."
        ko: "더 새 임기를 가진 멤버가 뽑힐 수 있었으니까요."
    noteRef: E5
  - stop: { moment: settled, plus: 2ms }
    clauses:
      - en: "This is what Raft’s rule is for:"
        ko: "그래서 Raft에는 이런 규칙이 있어요."
      - en: "a leader counts copies only if they bear its own term."
        ko: "리더는 자기 임기가 찍힌 사본만 세요."
    noteRef: E5
  - stop: { moment: leads-c-2 }
    from: { moment: leads-c-2 }
    clauses:
      - en: "With the rule on, we replay it with x=2, up to e1’s return."
        ko: "규칙을 켜고 x=2로 e1이 돌아올 때까지 되풀이했어요."
      - en: "The numbers are higher, but again e5’s stamp is the newer."
        ko: "숫자만 커졌고, 또 e5의 것이 더 새로워요."
    noteRef: E5
  - stop: { moment: copied-2 }
    fly: [{ type: App, from: e1, to: e3, label: x=2, first: 1 }]
    clauses:
      - en: "Again e1 copies its old write to e3: three of five."
        ko: "또 예전의 쓰기를 e3에 복사해서 다섯 중 셋이에요."
        when: { moment: copied-2 }
    noteRef: E5
    ask:
      kind: choice
      at: client/writer
      question: { en: Does the writer hear “ok” now?, ko: 이번에도 “ok”를 받을까요? }
      reveal: { moment: cut-2, plus: 100ms }
      options:
        - text: { en: "Yes, three are a majority", ko: "네, 셋이면 과반수예요" }
          if: { path: clients.writer.ok, atLeast: 2 }
          because:
            en: Only copies of the leader’s own term count.
            ko: 리더 자기 임기의 사본만 세요.
        - text: { en: Not yet, ko: 아직 못 받아요 }
  - stop: { moment: cut-2, plus: 100ms }
    answers: true
    facts:
      old: { path: etcd.members.e1.term, at: { moment: write-2 } }
      now: { path: etcd.members.e1.term, at: { moment: copied-2 } }
    fly: [{ type: AppResp, from: e3, first: 1 }]
    clauses:
      - en: "Not yet: x=2 bears term {old}, and e1 leads term {now}."
        ko: "아직이에요. x=2는 임기 {old}, e1은 임기 {now:이에요/예요}."
      - en: "What could still be lost is not promised."
        ko: "사라질 수 있는 것은 약속하지 않아요."
        when: { moment: cut-2 }
    noteRef: E5
  - stop: { moment: covered }
    from: { moment: covered, plus: -3ms }
    show: [members, ownTermCommit, entries, latest, clients, titled, empty]
    fly: [{ type: App, from: e1, to: e3, first: 1 }]
    clauses:
      - en: "Behind x=2, e1 has added an empty entry of its own term."
        ko: "e1은 x=2 뒤에 자기 임기의 빈 항목을 붙여 뒀어요."
      - en: "Now that reaches e3 too."
        ko: "이제 그것이 e3에도 닿아요."
        when: { moment: covered }
    noteRef: E5
  - stop: { moment: told-2 }
    facts:
      now: { path: etcd.members.e1.term, at: { moment: copied-2 } }
    fly: [{ type: AppResp, from: e3, first: 1 }, { type: Response, to: writer }]
    clauses:
      - en: "Three copies of term {now} count, and secure all before them."
        ko: "임기 {now}의 사본 셋은 세요. 그 앞의 것도 함께 확정돼요."
      - en: "Now x=2 gets its “ok”."
        ko: "이제 x=2가 “ok”를 받아요."
        when: { moment: told-2 }
    noteRef: E5
  - stop: { moment: denied }
    through: [{ moment: crash-c-2, plus: 1ms }]
    facts:
      mid: { path: etcd.members.e5.term, at: { moment: other-2 } }
      now: { path: etcd.members.e1.term, at: { moment: copied-2 } }
    fly: [{ type: VoteResp, from: e3, to: e5, first: 1 }]
    clauses:
      - en: "As before, e1 and e2 stop, and e5 is back."
        ko: "아까처럼 e1, e2가 멈추고 e5가 돌아와요."
        when: { moment: back-2 }
      - en: "But e3 refuses it the vote: term {now} beats term {mid}."
        ko: "하지만 e3이 표를 안 줘요. 임기 {now:이/가} 더 새로우니까요."
        when: { moment: denied }
    noteRef: E5
  - stop: { moment: kept }
    from: { moment: push-e }
    show: [members, ownTermCommit, entries, latest, clients, titled]
    fly:
      - { type: App, from: e3, to: e4, label: x=2, first: 1 }
      - { type: App, from: e3, to: e5, label: x=2, first: 1 }
    clauses:
      - en: "e3 wins instead, and hands x=2 on."
        ko: "대신 e3이 뽑혀서 x=2를 나눠 줘요."
        when: { moment: leads-e }
      - en: "The promise is kept."
        ko: "약속이 지켜졌어요."
        when: { moment: kept }
    noteRef: E5
closing:
  takeaway:
    en: A leader counts copies only for entries of its own term.
    ko: 리더는 자기 임기의 항목만 사본을 세어 커밋해요.
  note: E5
  card:
    en: Older entries become safe along with a new one. etcd has no switch for this rule.
    ko: 옛 항목은 새 항목과 함께 확정돼요. 실제 etcd에서는 이 규칙을 끌 수 없어요.
  challenge:
    en: With the rule on, stop e1 and e2 before the empty entry reaches e3. Is an “ok” lost?
    ko: 규칙을 켠 채, 빈 항목이 e3에 닿기 전에 e1과 e2를 멈춰 보세요. “ok”를 받은 쓰기가 사라질까요?
  because:
    en: No. e5 wins and overwrites x=2, but x=2 never had its “ok”.
    ko: 아니요. e5가 이겨서 x=2를 덮어쓰지만, x=2는 “ok”를 받은 적이 없어요.
  deeds:
    - label: { en: Go back and stop them early, ko: 돌아가서 일찍 멈추기 }
      at: 4750ms
      after: 900ms
      rests: true
      actions: [{ do: crash, target: e1 }, { do: crash, target: e2 }]
focus: etcd/e1
lanes: [you, client, raft, log, net]
