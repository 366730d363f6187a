apiVersion: orrery/v1
kind: Scenario
metadata:
  name: options
  title: { en: Switches of the API server, ko: apiserver의 스위치들 }
  summary:
    en: The API server's options decide what passes. They are read when it starts.
    ko: API 서버의 옵션이 무엇을 통과시킬지 정해요. 옵션은 시작할 때 읽어요.
  question:
    en: A pod is refused. Which switch lets it in?
    ko: 파드가 거절당했어요. 어느 스위치를 켜야 할까요?
  topic: apiserver
  level: 1
  minutes: 4
seed: 42
until: 60s
panels: [pipeline]
cluster:
  etcd: { members: 1 }
  nodes: 1
  apiserver:
    flags: { allow-privileged: false, token-auth-file: /etc/tokens.csv }
    tokens: bob-9c1,Bob,1002
timeline:
  - at: 5s
    name: first
    do: request
    method: POST
    path: /api/v1/namespaces/default/pods
    body:
      metadata: { name: tool }
      spec: { containers: [{ name: app, image: nginx, securityContext: { privileged: true } }] }
  - { at: 6s, name: allow, do: flags, set: { allow-privileged: true } }
  - at: 9s
    name: second
    do: request
    method: POST
    path: /api/v1/namespaces/default/pods
    body:
      metadata: { name: tool }
      spec: { containers: [{ name: app, image: nginx, securityContext: { privileged: true } }] }
  - { at: 10s, name: ann, do: request, by: { token: ann-4f2 }, path: /api }
  - at: 11s
    name: write
    do: tokens
    file: |
      bob-9c1,Bob,1002
      ann-4f2,Ann,1001
  - { at: 12s, name: early, do: request, by: { token: ann-4f2 }, path: /api }
  - { at: 13s, name: restart, do: flags, set: {} }
  - { at: 16s, name: late, do: request, by: { token: ann-4f2 }, path: /api }
  - at: 17s
    name: page
    do: request
    by: { anonymous: true }
    path: /version
    headers: { origin: "https://a.example" }
  - { at: 18s, name: list, do: flags, set: { cors-allowed-origins: '//a\.example$' } }
  - at: 21s
    name: listed
    do: request
    by: { anonymous: true }
    path: /version
    headers: { origin: "https://a.example" }
  - { at: 22s, name: count, do: flags, set: { apiserver-count: 3 } }
moments:
  first-sent: { when: { event: { type: asked }, after: first } }
  refused:
    when: { event: { type: replied, where: { resource: pods, code: 422 } }, after: first }
  second-sent: { when: { event: { type: asked }, after: second } }
  created:
    when: { event: { type: replied, where: { resource: pods, code: 201 } }, after: second }
  ann-sent: { when: { event: { type: asked }, after: ann } }
  unknown:
    when: { event: { type: replied, where: { path: /api, code: 401 } }, after: ann }
  early-sent: { when: { event: { type: asked }, after: early } }
  still:
    when: { event: { type: replied, where: { path: /api, code: 401 } }, after: early }
  late-sent: { when: { event: { type: asked }, after: late } }
  known:
    when: { event: { type: replied, where: { path: /api, code: 200 } }, after: late }
  page-sent: { when: { event: { type: asked }, after: page } }
  hidden:
    when: { event: { type: replied, where: { path: /version, code: 200 } }, after: page }
  listed-sent: { when: { event: { type: asked }, after: listed } }
  shown:
    when: { event: { type: replied, where: { path: /version, code: 200 } }, after: listed }
poster: { moment: refused }
expect:
  - { at: { moment: allow }, path: pods.total, equals: 0 }
  - { path: objects.pods.default/tool.kind, equals: Pod }
figure: gate
lesson:
  - stop: { moment: first, plus: -1s }
    show: [stations, switches]
    clauses:
      - en: "The API server is started with options: its switches. Here are seven of them."
        ko: API 서버는 옵션이라는 스위치들을 달고 시작해요. 그중 일곱 개예요.
    noteRef: A3
  - from: { moment: first-sent }
    stop: { moment: refused }
    show: [stations, switches, request]
    lasts: 2400ms
    clauses:
      - en: You want a privileged pod.
        ko: privileged 파드를 요청해요.
      - en: It is refused.
        ko: 거절당해요.
        when: { moment: refused }
    noteRef: A3
    ask:
      kind: choice
      at: switches
      question:
        en: Which switch decides?
        ko: 어느 스위치가 정할까요?
      options:
        - text: { en: admission-plugins, ko: 승인 플러그인 옵션 }
          if: { fact: stage, equals: admission }
          because:
            en: It was refused before admission.
            ko: 그보다 먼저, 검증에서 막혔어요.
        - text: { en: allow-privileged, ko: allow-privileged 옵션 }
          if: { moment: created }
        - text: { en: token-auth-file, ko: token-auth-file 옵션 }
          because:
            en: That one never looks at pods.
            ko: 그 스위치는 파드를 보지 않아요.
      facts:
        stage: { field: stage, of: refused }
  - from: { moment: second-sent }
    stop: { moment: created }
    answers: true
    show: [stations, switches, request, allow-privileged]
    lasts: 3s
    clauses:
      - en: You restart it with `--allow-privileged`.
        ko: "`--allow-privileged`를 켜고 다시 시작해요."
      - en: The same request gets in.
        ko: 같은 요청이 통과해요.
        when: { moment: created }
    noteRef: A3
  - from: { moment: ann-sent }
    stop: { moment: write, plus: 1ms }
    show: [stations, switches, request, file, token-auth-file]
    lasts: 3s
    clauses:
      - en: Ann's token is unknown.
        ko: Ann의 토큰은 모르는 토큰이에요.
        when: { moment: unknown }
      - en: You write it into the token file.
        ko: 토큰 파일에 적어 넣어요.
        when: { moment: write, plus: 1ms }
    noteRef: A3
    ask:
      kind: choice
      at: request
      question:
        en: Does it work now?
        ko: 이제 될까요?
      options:
        - text: { en: Only after a restart, ko: 다시 시작해야 돼요 }
          if: { before: [still, known] }
        - text: { en: Yes, ko: 네 }
          because:
            en: This file is read once, at the start.
            ko: 이 파일은 시작할 때 한 번만 읽어요.
  - from: { moment: early-sent }
    stop: { moment: still }
    answers: true
    show: [stations, switches, request, file, token-auth-file]
    lasts: 1400ms
    clauses:
      - en: Ann tries again.
        ko: Ann이 다시 해 봐요.
      - en: "Still unknown: the server has read the file only once."
        ko: 여전히 몰라요. 서버는 파일을 한 번만 읽었으니까요.
        when: { moment: still }
    noteRef: A3
  - from: { moment: restart, plus: 1ms }
    stop: { moment: known }
    show: [stations, switches, request, file, token-auth-file]
    lasts: 3800ms
    clauses:
      - en: You restart the server, and it reads the file.
        ko: 서버를 다시 시작하면 파일을 읽어요.
        when: { moment: late-sent }
      - en: Now it knows Ann.
        ko: 이제 Ann을 알아요.
        when: { moment: known }
    noteRef: A3
  - from: { moment: page-sent }
    stop: { moment: hidden }
    show: [stations, switches, request, file, cors-allowed-origins]
    lasts: 2400ms
    clauses:
      - en: A web page from elsewhere asks for `/version`.
        ko: 다른 곳의 웹 페이지가 `/version`을 요청해요.
      - en: The server answers, but the browser hides it.
        ko: 서버는 답하지만 브라우저가 감춰요.
        when: { moment: hidden }
    noteRef: A3
  - from: { moment: listed-sent }
    stop: { moment: shown }
    show: [stations, switches, request, file, cors-allowed-origins]
    lasts: 2400ms
    clauses:
      - en: You put its site on the CORS list and restart.
        ko: 그 사이트를 CORS 목록에 넣고 다시 시작해요.
      - en: Now the page may read the answer.
        ko: 이제 페이지가 답을 읽을 수 있어요.
        when: { moment: shown }
    noteRef: A3
  - from: { moment: count, plus: 1ms }
    stop: { moment: count, plus: 3s }
    show: [stations, switches, request, file, apiserver-count]
    clauses:
      - en: "`--apiserver-count` sounds like a count."
        ko: "`--apiserver-count`는 개수처럼 들려요."
      - en: It starts no server and counts none.
        ko: 서버를 띄우지도 세지도 않아요.
        when: { moment: count, plus: 3s }
    noteRef: A3
closing:
  takeaway:
    en: The API server's options decide what passes. They are read when it starts.
    ko: API 서버의 옵션이 무엇을 통과시킬지 정해요. 옵션은 시작할 때 읽어요.
  note: A3
  card:
    en: They are inputs, not print-outs; the count belongs to an old mechanism.
    ko: 출력이 아니라 입력이에요. 개수 옵션은 옛 방식에서만 써요.
  challenge:
    en: Enable an admission plugin that does not exist.
    ko: 없는 승인 플러그인을 켜 보세요.
  because:
    en: Options are checked at the start. With one unknown name the server does not start at all, and nobody gets an answer until it is taken out.
    ko: 옵션은 시작할 때 검사해요. 모르는 이름이 하나라도 있으면 서버가 아예 뜨지 않고, 그 이름을 뺄 때까지 아무도 답을 받지 못해요.
  deeds:
    - label: { en: Enable Magic, ko: Magic 켜기 }
      at: 26s
      actions:
        - { do: flags, set: { enable-admission-plugins: "NodeRestriction,Magic" } }
    - label: { en: Take it out again, ko: 다시 빼기 }
      at: 30s
      actions:
        - { do: flags, set: { enable-admission-plugins: NodeRestriction } }
