apiVersion: orrery/v1
kind: Scenario
metadata:
  name: figure-8
  title: { en: "Figure 8: counting is not enough", ko: "그림 8: 세기만 해서는 안 되는 이유" }
  summary:
    en: The Raft paper’s figure 8, with its rule and without. Without it a write that was answered ok is lost.
    ko: Raft 논문의 그림 8을 규칙을 켜고 한 번, 끄고 한 번 실행해요. 끄면 ok라고 답한 쓰기가 사라져요.
  question: { en: Is a majority always enough?, ko: 과반수면 언제나 충분할까요? }
  topic: etcd
  level: 3
  minutes: 5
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
    # As in the figure, all agree on the first entry.
    history:
      - { term: 1, entries: 1 }
    # One entry at a time, so that the old one may arrive without the new one behind it.
    maxSizePerMessage: 0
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
  - { at: 600ms, do: partition, groups: [[e1, e2], [e3, e4, e5]] }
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
  # All five agree again, e1 leads, and the same happens without the rule. It comes second: what it breaks stays broken.
  - { at: 2800ms, do: restart, target: e1 }
  - { at: 2800ms, do: restart, target: e2 }
  - { at: 3200ms, do: transfer, to: e1 }
  - { at: 3400ms, name: rule-off, do: set, rule: ownTermCommit, to: false }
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
  - { when: { action: cut-2 }, plus: 200ms, name: crash-c-2, do: crash, target: e1 }
  - { when: { action: cut-2 }, plus: 200ms, do: crash, target: e2 }
  - { when: { action: cut-2 }, plus: 300ms, do: heal }
  - { when: { action: cut-2 }, plus: 300ms, name: back-2, do: restart, target: e5 }
  - { when: { action: cut-2 }, plus: 350ms, do: fire, target: e5, event: TIMER_FIRED }
  - {
      when: { action: cut-2 },
      plus: 450ms,
      name: push-d-2,
      do: fire,
      target: e5,
      event: TIMER_FIRED,
    }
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
  copied-2: { when: { event: { type: append, member: e3 }, after: push-c-2 } }
  told-2:
    { when: { event: { type: answer, where: { client: writer, label: put x=2, outcome: ok } } } }
  leads-d-2: { when: { event: { type: role, where: { to: leader } }, after: crash-c-2 } }
  struck-2: { when: { event: { type: truncate, member: e3 }, after: leads-d-2 } }
  settled-2: { when: { commit: { member: e5, label: y=2 } } }
poster: { moment: copied, plus: 1ms }
expect:
  - { at: { moment: stored, plus: 50ms }, path: etcd.members.e3.last, equals: 2 }
  - { at: { moment: settled }, path: clients.writer.ok, equals: 0 }
  - { at: { moment: settled }, path: etcd.leader, equals: e5 }
  - { at: { moment: told-2 }, path: etcd.members.e2.keys.x, equals: "2" }
  - { at: { moment: leads-d-2, plus: -1ms }, path: raft.violations, equals: 0 }
  - { at: { moment: leads-d-2 }, path: raft.violations, atLeast: 1 }
  - { path: raft.broken.0, equals: Leader Completeness }
  - { path: clients.writer.ok, equals: 1 }
  - { path: etcd.members.e3.keys.y, equals: "2" }
  - { path: etcd.leader, equals: e5 }
figure: ring
lesson:
  - from: { moment: write }
    stop: { moment: stored, plus: 20ms }
    show: [members, ownTerms, ownTermCommit, entries, clients, titled]
    fly: [{ type: Prop, from: e2 }, { type: App, label: x=1, first: 4 }]
    clauses:
      - en: "Raft has a rule for when to say “ok”. It is on."
        ko: "언제 “ok”할지 정하는 규칙을 켰어요."
      - en: "Behind a cut only e1 and e2 note x=1, with its term."
        ko: "끊겨서 e1과 e2만 x=1을 임기와 함께 적어요."
        when: { moment: stored }
    noteRef: E5
  - stop: { moment: leads-b }
    lasts: 3s
    clauses:
      - en: "e1 stops."
        ko: "e1이 멈춰요."
        when: { moment: crash-a, plus: 1ms }
      - en: "Across the cut e5 is elected, for a newer term."
        ko: "건너편은 e5를 새 임기의 리더로 뽑아요."
        when: { moment: leads-b }
    noteRef: E5
  - stop: { moment: crash-b, plus: 1ms }
    lasts: 3s
    clauses:
      - en: "We move the cut, so e5 notes y=1 all alone."
        ko: "끊는 곳을 옮기니 e5는 y=1을 혼자만 적어요."
        when: { moment: noted }
      - en: "Then it stops too."
        ko: "그러고는 역시 멈춰요."
        when: { moment: crash-b, plus: 1ms }
    noteRef: E5
  - stop: { moment: copied }
    fly: [{ type: App, from: e1, to: e3, label: x=1, first: 1 }]
    clauses:
      - en: "We move the cut, and e1 returns to lead:"
        ko: "끊는 곳을 옮겨요. 돌아온 e1이 이끌고,"
        when: { moment: leads-c }
      - en: "now three of five have x=1."
        ko: "셋이 x=1을 가져요."
        when: { moment: copied }
    noteRef: E5
    notes:
      en: "If they are stuck, ask: in which term was x=1 written, and what does e5 have in its place?"
      ko: 막히면 이렇게 물어보세요. x=1은 어느 임기에 쓰였고, e5는 그 자리에 무엇을 갖고 있을까요?
    ask:
      kind: choice
      at: client/writer
      question: { en: Does the writer hear “ok”?, ko: 쓰는 쪽은 “ok”를 받을까요? }
      reveal: { moment: cut, plus: 150ms }
      options:
        - text: { en: "Yes, three are a majority", ko: "네, 셋이면 과반수예요" }
          if: { moment: told }
          because:
            en: That is enough only for entries of the leader’s own term.
            ko: 그것은 리더 자기 임기의 항목일 때만 충분해요.
        - text: { en: Not yet, ko: 아직 못 받아요 }
          because: { en: Not in this run., ko: 이번 실행에서는 아니에요. }
  - stop: { moment: cut, plus: 150ms }
    answers: true
    fly: [{ type: AppResp, from: e3, first: 1 }]
    facts:
      old: { path: etcd.members.e1.term, at: { moment: stored } }
      now: { path: etcd.members.e1.term, at: { moment: copied } }
    clauses:
      - en: "Not yet: x=1 is of term {old}, and e1 leads term {now}."
        ko: "아직이에요. x=1은 임기 {old}, 지금은 임기 {now:이에요/예요}."
      - en: "The rule: copies of an older term do not count."
        ko: 옛 임기의 사본은 세지 않는 것이 규칙이에요.
        when: { moment: cut }
    noteRef: E5
  - stop: { moment: back, plus: 10ms }
    clauses:
      - { en: e1 and e2 stop., ko: "e1, e2가 멈추고,", when: { moment: crash-c, plus: 1ms } }
      - { en: "The cut heals, and e5 is back.", ko: e5가 돌아와 이어져요., when: { moment: back } }
    ask:
      kind: choice
      at: members
      question:
        en: One votes only for a log that ends at least as new as one’s own. Who wins?
        ko: 마지막 항목이 자기보다 낡으면 안 뽑아요. 누가 이길까요?
      reveal: { moment: leads-d }
      options:
        - text: { en: "e3, with the majority’s x=1", ko: 과반수의 x=1을 가진 e3 }
          if: { path: etcd.members.e3.role, equals: leader }
          because:
            en: e5 votes for no log that ends in an older term than its own.
            ko: e5는 자기보다 옛 임기로 끝나는 로그에 표를 주지 않아요.
        - text: { en: "e5, with its lonely y=1", ko: y=1을 혼자 가진 e5 }
          if: { path: etcd.members.e5.role, equals: leader }
          because: { en: Not in this run., ko: 이번 실행에서는 아니에요. }
        - text: { en: Nobody, ko: 아무도 못 얻어요 }
          because:
            en: Logs need not be equal. The candidate’s must be no older.
            ko: 로그가 같을 필요는 없어요. 후보의 로그가 더 낡지만 않으면 돼요.
  - stop: { moment: settled }
    answers: true
    fly:
      [
        { type: App, from: e5, to: e3, label: y=1, first: 1 },
        { type: App, from: e5, to: e4, label: y=1, first: 1 },
      ]
    clauses:
      - en: "e5: its y=1 is of a newer term."
        ko: "y=1의 임기가 더 새로우니 e5예요."
        when: { moment: leads-d }
      - en: "It takes the place of x=1, which never had an “ok”."
        ko: "x=1을 덮어쓰지만, “ok”를 받은 적은 없는 값이에요."
        when: { moment: struck }
    noteRef: E5
  - from: { moment: copied-2, plus: -3ms }
    stop: { moment: told-2 }
    fly:
      - { type: App, from: e1, to: e3, label: x=2, first: 1 }
      - { type: AppResp, from: e3, first: 1 }
      - { type: Response, to: writer }
    clauses:
      - en: "The same story with x=2, without the rule."
        ko: 이번에는 규칙을 끄고 x=2로 똑같이 해요.
      - en: "e1 counts three copies: “ok”."
        ko: e1이 사본 셋을 세자 “ok”가 나가요.
        when: { moment: told-2 }
    noteRef: E5
  - stop: { moment: settled-2 }
    through: [{ moment: crash-c-2, plus: 1ms }, { moment: back-2 }]
    fly:
      [
        { type: App, from: e5, to: e3, label: y=2, first: 1 },
        { type: App, from: e5, to: e4, label: y=2, first: 1 },
      ]
    clauses:
      - en: "Again e5 wins, and overwrites x=2."
        ko: 또 e5가 이겨서 x=2를 덮어써요.
        when: { moment: struck-2 }
      - en: This time an “ok” is lost.
        ko: 이번에는 “ok”를 받은 쓰기가 사라졌어요.
        when: { moment: settled-2 }
    noteRef: E5
closing:
  takeaway:
    en: A leader counts copies only for entries of its own term.
    ko: 리더는 자기 임기의 항목만 사본을 세어 커밋해요.
  note: E5
  card:
    en: Older entries are committed along with a new one. etcd has no switch for this rule of Raft.
    ko: 옛 항목은 새 항목과 함께 커밋돼요. 실제 etcd에서는 Raft의 이 규칙을 끌 수 없어요.
  challenge:
    en: Go back to the first story, and heal the network when e1 returns. Does x=1 get its “ok”?
    ko: 첫 번째 이야기로 돌아가 e1이 돌아올 때 네트워크를 이어 보세요. x=1은 “ok”를 받을까요?
  because:
    en: Yes. A new leader adds an empty entry of its own term. Once three have that, x=1 is committed with it.
    ko: 네. 새 리더는 자기 임기의 빈 항목을 덧붙여요. 그것을 셋이 가지면 x=1도 함께 커밋돼요.
  deeds:
    - label: { en: Go back and heal the network, ko: 돌아가서 네트워크 잇기 }
      at: 1500ms
      after: 260ms
      rests: true
      actions: [{ do: heal }]
focus: etcd/e1
lanes: [you, client, raft, log, net]
