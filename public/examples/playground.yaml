# Nothing is in it and nothing happens, so it opens with the console. Each line typed there makes the run longer.
apiVersion: orrery/v1
kind: Scenario
metadata:
  name: playground
  title: { en: Playground, ko: 놀이터 }
  summary:
    en: Three empty nodes and a console. Type kubectl as you would at work. You can rewind each line, and the link replays them.
    ko: 빈 노드 셋과 콘솔이에요. 평소처럼 kubectl을 입력해 보세요. 명령 하나하나가 되감을 수 있는 이벤트가 되고, 링크로 그대로 재생돼요.
  topic: controllers
until: 60s
rate: 1
poster: 10s
panels: [cluster]
cluster:
  nodes: 3
  etcd: { members: 1 }
