/** The smallest lesson that plays. It is also the guide's first example. */

const en = `apiVersion: orrery/v1
kind: Scenario
engine: 22
metadata:
  name: my-lesson
  title: The leader stops
cluster:
  etcd: { members: 3 } # e1, e2, e3
# What happens to the cluster, and when.
timeline:
  - { at: 4s, do: crash, target: leader }
figure: ring
# Each step plays the run up to its stop.
lesson:
  - stop: 3s
    say: Three members have elected a leader.
  - stop: 4.1s
    say: The leader stops.
    ask:
      question: What do the other two do?
      # The run decides the right option at the next stop.
      options:
        - text: They elect a new leader
          if: { path: etcd.leaderCount, equals: 1 }
        - text: They wait for the old one
          if: { path: etcd.leaderCount, equals: 0 }
          because: Two of three are a majority.
  - stop: 9s
    fly: [{ type: Vote }, { type: VoteResp }] # messages to watch
    say: The other two elect a new leader.
summary:
  takeaway: A majority is enough to continue.
`;

const KOREAN_REPLACEMENTS = [
  ['title: The leader stops', 'title: 리더가 멈추면'],
  ['What happens to the cluster, and when.', '클러스터에 언제 무슨 일이 일어나는지 적어요.'],
  ['Each step plays the run up to its stop.', '각 단계는 stop까지 실행을 재생해요.'],
  ['Three members have elected a leader.', '세 멤버가 리더를 뽑았어요.'],
  ['The leader stops.', '리더가 멈춰요.'],
  ['What do the other two do?', '남은 둘은 어떻게 할까요?'],
  ['The run decides the right option at the next stop.', '정답은 다음 stop에서 실행이 정해요.'],
  ['They elect a new leader', '새 리더를 뽑아요'],
  ['They wait for the old one', '이전 리더를 기다려요'],
  ['Two of three are a majority.', '셋 중 둘이면 과반수예요.'],
  ['messages to watch', '보여 줄 메시지'],
  ['The other two elect a new leader.', '남은 두 멤버가 새 리더를 뽑아요.'],
  ['A majority is enough to continue.', '과반수만 있으면 계속할 수 있어요.'],
] as const;

export const LESSON_TEMPLATE = {
  en,
  ko: KOREAN_REPLACEMENTS.reduce((text, [english, korean]) => text.replace(english, korean), en),
};
