apiVersion: orrery/v1
kind: Scenario
metadata:
  name: first-election
  title: { en: Raft leader election, ko: Raft 리더 선출 }
  summary:
    en: A follower whose election timeout expires becomes a candidate. A quorum of votes makes it the leader.
    ko: 선거 타임아웃이 끝난 팔로워는 후보가 되고, 과반수의 표를 얻으면 리더가 돼요.
  question: { en: "How does etcd choose its leader?", ko: "etcd는 리더를 어떻게 뽑을까요?" }
  topic: etcd
  level: 1
  minutes: 5
seed: 7
until: 14s
rate: 0.5
cluster:
  etcd:
    members: 5
    # PreVote has its own lesson, disturbing-rejoin.
    preVote: false
    # etcd shortens the first election timeout. Here each one is visible from its start.
    initialElectionTickAdvance: false
  network:
    latency: { min: 10ms, max: 15ms }
timeline:
  # The student is asked to switch off e2, which therefore leads with every seed.
  - { at: 5500ms, do: transfer, to: e2 }
  - { at: 6s, name: crash, do: crash, target: leader }
  - when: { event: { type: role, where: { to: leader } }, after: crash }
    plus: 700ms
    name: second-crash
    do: crash
    target: leader
moments:
  asked: { when: { event: { type: role, where: { to: candidate } } } }
  elected: { when: { event: { type: role, where: { to: leader } } } }
  fourth: { when: { event: { type: VoteResp }, after: elected } }
  fifth: { when: { event: { type: VoteResp }, after: fourth } }
  # Each round of heartbeats reaches the others within a few milliseconds.
  beat: { when: { event: { type: Heartbeat }, after: fifth } }
  pause: { when: { event: { type: Heartbeat }, after: fifth }, plus: 50ms }
  second-beat: { when: { event: { type: Heartbeat }, after: pause } }
  second-pause: { when: { event: { type: Heartbeat }, after: pause }, plus: 50ms }
  third-beat: { when: { event: { type: Heartbeat }, after: second-pause } }
  replaced: { when: { event: { type: role, where: { to: leader } }, after: crash } }
  last-elected: { when: { event: { type: role, where: { to: leader } }, after: second-crash } }
poster: { moment: asked, plus: 6ms }
expect:
  - { path: etcd.leaderCount, equals: 1 }
  - { path: etcd.term, atLeast: 1 }
  - { path: etcd.members.e1.commit, atLeast: 1 }
  - { path: etcd.members.e5.commit, atLeast: 1 }
  - { path: raft.violations, equals: 0 }
figure: ring
lesson:
  - id: election-timeout
    from: 0ms
    stop: 700ms
    show: [members, timers, statechart]
    shows: etcd/e1
    wait: 2400ms
    clauses:
      - en: Five etcd members must agree on every write. Raft, their consensus algorithm, needs a leader for that.
        ko: etcd 멤버 5개는 Raft 합의(consensus) 알고리즘으로 쓰기 순서를 맞춰요. 그러려면 리더가 필요해요.
      - en: Each starts as a follower, and counts down its election timeout.
        ko: 지금은 모두 팔로워(follower)이고, 저마다 선거 타임아웃(election timeout)을 재고 있어요.
    notes:
      en: "If students are stuck, ask: which timer has the least time left?"
      ko: 학생들이 막히면 이렇게 물어보세요. 남은 시간이 가장 짧은 타이머는 어느 것일까요?
    ask:
      kind: entity
      at: members
      question: { en: "Which member times out first?", ko: "어느 멤버의 타임아웃이 먼저 끝날까요?" }
      answer: { memberOf: asked }
      reveal: { moment: asked }
      facts: { id: { memberOf: asked } }
      because:
        en: "Each member picks its timeout at random. {id} had the least time left."
        ko: "타임아웃은 멤버마다 무작위로 정해요. {id}의 남은 시간이 가장 짧았어요."
  - id: election-won
    stop: { moment: elected }
    answers: true
    show: [members, votes, leader, statechart]
    shows: votes
    fly: [{ type: Vote }, { type: VoteResp }]
    lasts: 3200ms
    facts: { id: { memberOf: asked } }
    clauses:
      - en: "{id} becomes a candidate, and asks for votes. Real etcd holds a trial vote first, which we skip."
        ko: "{id:이/가} 후보(candidate)가 되어 표를 요청해요. 실제 etcd의 예비 투표는 생략했어요."
        when: { moment: asked }
      - en: With three votes, it wins the leader election and leads.
        ko: 자기 표까지 3표가 모이면 리더 선출(leader election)로 리더가 돼요.
        when: { moment: elected }
  - id: heartbeats
    stop: { moment: third-beat, plus: -4ms }
    from: { moment: beat, plus: -20ms }
    show: [members, timers, statechart]
    shows: messages
    fly: [{ type: Heartbeat }]
    facts: { id: { memberOf: elected } }
    clauses:
      - en: "{id} sends a heartbeat ten times a second."
        ko: "리더 {id:은/는} 1초에 10번 하트비트(heartbeat)를 보내요."
        when: { moment: beat, plus: -9ms }
      - en: Each one resets the followers’ timers. If heartbeats stop, the timers run out.
        ko: 팔로워는 받을 때마다 타이머를 되돌려요. 하트비트가 끊겨야 타이머가 끝나요.
        when: { moment: second-beat }
    real:
      - command: etcdctl member list -w table
        title: { en: List the members, ko: 멤버 목록 확인 }
        columns: [ID, STATUS, NAME, PEER ADDRS]
      - command: etcdctl endpoint status --cluster -w table
        title: { en: Find the leader and the term, ko: 리더와 임기 확인 }
        columns: [ENDPOINT, IS LEADER, RAFT TERM]
        mark: ["true"]
  - id: pick-a-timeout
    notes:
      en: "If students are stuck, ask: how can a follower tell a frozen leader from a crashed one? And who votes for whom if all timers end together? The round trip here is about 100 ms, so etcd’s default of 1,000 ms is ten round trips."
      ko: 학생들이 막히면 이렇게 물어보세요. 팔로워는 잠깐 멈춘 리더와 죽은 리더를 구별할 수 있을까요? 타이머가 모두 함께 끝나면 누가 누구에게 투표할까요? 여기서 왕복 시간은 100 ms쯤이라, etcd의 기본값 1,000 ms가 그 10배예요.
    experiment:
      question:
        en: "etcd’s leader freezes briefly, and later crashes. Let only the crash start an election. A follower’s timer is the timeout plus an added wait."
        ko: etcd 리더가 잠깐 멈췄다가 나중에는 아예 죽어요. 죽었을 때만 선거가 열리게 해 보세요. 팔로워의 타이머는 타임아웃에 추가 대기를 더한 시간이에요.
      goals:
        - text: { en: No election for the brief freeze, ko: 잠깐 멈출 때는 선거 없음 }
          if: &kept { path: etcd.term, equals: 1, at: 2400ms }
        - text: { en: Then a new leader within 2.5 s, ko: 그 뒤 2.5초 안에 새 리더 }
          if:
            all:
              - &led { path: etcd.leaderCount, equals: 1 }
              - &voted { fact: elections, above: 0 }
      controls:
        - name: timeout
          label: { en: --election-timeout (ms), ko: --election-timeout (ms) }
          values:
            # A tick is 100 ms. etcd draws from one timeout up to a tick less than two.
            - name: 500
              value:
                flag: --election-timeout=500
                ms: 500
                min: 5
                next: 6
                max: 9
                fixed: 0.5 s
                drawn: 0.6–0.9 s
            - name: 1000
              value:
                flag: --election-timeout=1000
                ms: 1000
                min: 10
                next: 11
                max: 19
                fixed: 1 s
                drawn: 1.1–1.9 s
            - name: 2000
              value:
                flag: --election-timeout=2000
                ms: 2000
                min: 20
                next: 21
                max: 39
                fixed: 2 s
                drawn: 2.1–3.9 s
            - name: 4000
              value:
                flag: --election-timeout=4000
                ms: 4000
                min: 40
                next: 41
                max: 79
                fixed: 4 s
                drawn: 4.1–7.9 s
          start: 4000
        - name: extra
          label: { en: Added wait, ko: 추가 대기 }
          values:
            # The first tick comes early, so only a wait of one more is surely above the timeout.
            - name: random
              label: { en: random, ko: 무작위 }
              value:
                ticks: { min: "${timeout.next}", max: "${timeout.max}" }
                shown: "${timeout.drawn}"
            - name: none
              label: { en: none, ko: 없음 }
              value:
                ticks: { min: "${timeout.min}", max: "${timeout.min}" }
                shown: "${timeout.fixed}"
          start: none
      showMe: { tempting: { timeout: 1000 }, right: { timeout: 1000, extra: random } }
      newCase:
        name: failure
        usual: { do: crash }
        changed: { do: pause, end: { at: 4500ms, do: resume, target: e2 } }
        question:
          en: "e2 does not crash, but freezes for two seconds. Who leads after it wakes?"
          ko: e2가 죽는 대신 2초 동안 멈췄다가 깨어나요. 그 뒤의 리더는 누구일까요?
      yaml:
        - { title: etcd, path: controls.timeout.flag }
        - { title: { en: Each timer here, ko: 이 실험의 타이머 길이 }, path: controls.extra.shown }
      cluster:
        etcd:
          members: 5
          preVote: false
          initialElectionTickAdvance: false
          election: "${timeout.ms}ms"
          timeoutTicks: "${extra.ticks}"
        # Members in different regions, so that the votes' travel can be seen.
        network: { latency: 50ms }
      timeline:
        # e2 leads with every setting, as it does in the lesson.
        - { at: 0s, do: fire, target: e2, event: TIMER_FIRED }
        - { at: 500ms, do: pause, target: e2 }
        - { at: 1300ms, do: resume, target: e2 }
        - { at: 2500ms, name: failure, do: "${failure.do}", target: leader }
        - "${failure.end}"
      from: 400ms
      stop: 5s
      until: 5200ms
      wait: 5s
      show: [members, stopwatch, controls]
      facts:
        elections: { path: etcd.term, at: 5s, since: 2400ms }
      outcomes:
        - if: { all: [*kept, *led, *voted, { path: etcd.members.e2.status, equals: running }] }
          text: { en: e2 wakes as a follower., ko: 깨어난 e2는 팔로워가 돼요. }
          newCaseText:
            en: This freeze outlasts a timer, like a crash. e2 wakes, hears of the newer election, and steps down.
            ko: 타이머보다 오래 멈추면 죽은 것과 똑같아요. 깨어난 e2는 새 선거가 있었다는 것을 알고 팔로워로 물러나요.
          short: { en: e2 follows, ko: e2는 팔로워 }
          guess: { en: Another member, ko: 다른 멤버 }
        - if: { all: [*kept, *led, *voted] }
          text:
            en: The timers outlast the freeze. After the crash, the shortest ends first. One round trip, a request and its answer, brings the votes.
            ko: 타이머가 끝나기 전에 리더가 깨어났어요. 죽은 뒤에는 타이머가 가장 짧은 멤버가 먼저 나서서, 요청과 답이 오가는 왕복 한 번에 표를 모았어요.
          short: { en: replaced once, ko: 한 번만 교체 }
        - if: { all: [*voted, { path: etcd.leaderCount, equals: 0 }] }
          text:
            en: The timers end almost together, so the members vote for themselves. The votes are split, and the election fails.
            ko: 타이머가 거의 동시에 끝나서 저마다 자신에게 투표해요. 표가 갈려서 선거가 실패해요.
          short: { en: split vote, ko: 표 갈림 }
        - if: { path: etcd.term, atLeast: 2, at: 2400ms }
          text:
            en: The timeout is shorter than the freeze, so e2 is replaced although it is alive.
            ko: 타임아웃이 멈춘 시간보다 짧아요. 살아 있는 e2를 두고 새 리더를 뽑았어요.
          short: { en: false alarm, ko: 괜한 선거 }
        - if: { path: etcd.leaderCount, equals: 0 }
          text:
            en: No timer ends within 2.5 s of the crash. Without a leader, no write succeeds.
            ko: 리더가 죽고 2.5초가 지나도 끝난 타이머가 없어요. 리더가 없는 동안은 쓰기도 안 돼요.
          short: { en: too slow, ko: 너무 느림 }
        - if: { path: etcd.leader, equals: e2 }
          text: { en: e2 wakes before any timer ends., ko: 타이머가 끝나기 전에 e2가 깨어났어요. }
          short: { en: e2 stays, ko: e2 유지 }
          guess: { en: Still e2, ko: 그대로 e2 }
        - if: { path: etcd.leaderCount, equals: 2 }
          text:
            {
              en: e2 has not yet learned of its successor.,
              ko: e2는 새 리더가 뽑힌 것을 아직 몰라요.,
            }
          short: { en: two leaders, ko: 리더 2개 }
          guess: { en: Both e2 and another, ko: e2와 다른 멤버 둘 다 }
      rule:
        en: Followers notice only silence. The timeout must outlast harmless delays, so etcd asks for at least 10 round trips, here 1 s. Its random wait lets one candidate ask first.
        ko: 팔로워는 하트비트가 끊긴 것만 알아요. 흔한 지연을 견디도록 etcd는 타임아웃을 왕복 시간의 10배 이상(여기서는 1초)으로 잡으라고 해요. 무작위 대기는 후보 하나를 먼저 나서게 해요.
  - id: leader-crashes
    gesture:
      do: crash
      things: [etcd/e2]
      say: { en: Switch off the leader., ko: 리더를 꺼 보세요. }
    from: { moment: crash, plus: -10ms }
    stop: { moment: replaced, plus: 20ms }
    show: [members, timers, terms, ownTerms, statechart]
    shows: etcd/e2
    wait: 2400ms
    facts: { id: { memberOf: replaced } }
    clauses:
      - en: "The heartbeats stop. After one second plus a random wait, etcd’s default, {id} takes over."
        ko: "하트비트가 끊겨요. etcd의 기본값인 1초와 무작위 대기가 지나고 {id:이/가} 뒤를 이어요."
        when: { moment: replaced }
      - en: Each election starts a new term, in which a member votes only once.
        ko: 선거마다 임기(term) 번호가 오르고, 투표는 임기마다 한 번만 해요.
        when: { moment: replaced, plus: 20ms }
  - id: second-crash
    from: { moment: second-crash, plus: -10ms }
    stop: { moment: second-crash, plus: 500ms }
    show: [members, timers, terms, ownTerms, statechart]
    shows: members
    facts: { id: { memberOf: replaced } }
    clauses:
      - en: "{id} crashes too. Three members are left."
        ko: "{id}마저 죽어서 멤버 3개만 남아요."
        when: { moment: second-crash }
    notes:
      en: "If students are stuck, ask: what if the two silent members are alive, and hold their own election?"
      ko: 학생들이 막히면 이렇게 물어보세요. 조용한 멤버 2개가 사실은 살아서 따로 선거를 연다면 어떻게 될까요?
    ask:
      kind: choice
      at: members
      question:
        { en: "How many votes does a candidate need now?", ko: "이제 몇 표면 리더가 될까요?" }
      reveal: { moment: last-elected }
      facts:
        votes:
          {
            count: { type: ballot, where: { granted: true } },
            between: [second-crash, last-elected],
          }
      options:
        - text: { en: Two, ko: 2표 }
          if: { fact: votes, equals: 2 }
          because:
            en: The silent members might be alive, and elect their own leader.
            ko: 조용한 멤버 2개도 살아 있다면 따로 리더를 뽑을 수 있게 돼요.
        - text: { en: Three, ko: 3표 }
          if: { fact: votes, above: 2 }
        - text: { en: Five, ko: 5표 }
          because:
            en: Then one crash would block every election.
            ko: 그러면 멤버 1개만 죽어도 리더를 뽑을 수 없어요.
  - id: majority
    stop: { moment: last-elected }
    answers: true
    show: [members, votes, leader, statechart]
    shows: votes
    fly: [{ type: VoteResp }]
    lasts: 2500ms
    clauses:
      - en: "A candidate still needs a quorum: a majority of all five, running or not."
        ko: 꺼진 멤버까지 5개 중 과반수인 3표가 그대로 필요해요. 이것이 쿼럼(quorum, 정족수)이에요.
        when: { moment: last-elected }
      - en: Two candidates cannot both get that, so a term has at most one leader.
        ko: 과반수를 둘이 함께 얻을 수는 없으니 한 임기의 리더는 많아야 하나예요.
        when: { moment: last-elected }
summary:
  takeaway:
    en: A follower without heartbeats tries to become the leader. Random timeouts usually let one ask first, and a quorum of votes elects it.
    ko: 하트비트가 끊긴 팔로워는 리더가 되려고 나서요. 타임아웃이 무작위라 보통 하나가 먼저 나서고, 쿼럼의 표를 얻으면 리더가 돼요.
  terms:
    - { en: consensus, ko: 합의 }
    - { en: leader election, ko: 리더 선출 }
    - { en: follower, ko: 팔로워 }
    - { en: candidate, ko: 후보 }
    - { en: election timeout, ko: 선거 타임아웃 }
    - { en: quorum, ko: 쿼럼 }
    - { en: term, ko: 임기 }
    - { en: heartbeat, ko: 하트비트 }
  references:
    - title:
        en: The Raft website, with the paper
        ko: Raft 공식 사이트와 논문
      url: https://raft.github.io/
    - title:
        en: "etcd documentation: FAQ"
        ko: "etcd 문서: 자주 묻는 질문"
      url: https://etcd.io/docs/v3.6/faq/
  misconception:
    claim:
      en: The quorum is a majority of the running members.
      ko: 쿼럼은 살아 있는 멤버의 과반수다.
    correction:
      en: It is a majority of all `n` voting members, including those that have failed. That is `n/2 + 1`, rounded down.
      ko: 고장 난 멤버까지 포함한 전체 투표 멤버의 과반수예요. 멤버가 `n`개면 `n/2 + 1`(소수점 버림)이에요.
  task:
    text:
      en: e1 leads five members. Partition the network so that another member is elected.
      ko: e1이 멤버 5개의 리더예요. 다른 멤버가 선출되도록 네트워크를 분할하세요.
    start: 5s
    settle: 6s
    keepUntil: 0s
    timeline: [{ at: 3s, do: transfer, to: e1 }]
    allow: [{ do: partition }, { do: heal }]
    goals:
      - id: elected
        text:
          en: Another member is the leader.
          ko: 다른 멤버가 리더예요.
        expect: [{ path: etcd.leaderCount, atLeast: 1 }, { path: etcd.leader, notEquals: e1 }]
        notes:
          - after: partition
            text:
              en: A candidate needs three votes from members that no longer receive e1’s heartbeats.
              ko: 후보는 e1의 하트비트를 받지 못하는 멤버에게서 3표를 얻어야 해요.
    cause:
      en: The side without e1 received no heartbeats and had a quorum, so it elected a leader for a new term.
      ko: e1이 없는 그룹은 하트비트를 받지 못했고 쿼럼이 있어서 새 임기의 리더를 선출했어요.
    solution: [{ do: partition, groups: [[e1, e2], [e3, e4, e5]] }]
    wrong:
      - name: leaving e1 a quorum
        fails: elected
        steps: [{ do: partition, groups: [[e1, e2, e3], [e4, e5]] }]
      - name: leaving no quorum
        fails: elected
        steps: [{ do: partition, groups: [[e1], [e2, e3], [e4, e5]] }]
focus: etcd/e1
lanes: [raft, log, net]
