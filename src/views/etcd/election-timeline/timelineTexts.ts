/** The election timeline's labels. A key that ends in `Why` is the explanation that a click shows. */

const en = {
  seconds: (number: string) => `${number} s`,
  timeout: 'timeout',
  /** The random part that is added to the election timeout. */
  extra: '+ random',
  timeoutWhy: (range: string) =>
    `After ${range} without a leader, a member starts an election. So does a candidate that has not won by then.`,
  roundTrip: (time: string) => `round trip ${time}`,
  /** Follows `roundTrip` when an election or a leader has failed because of a short timeout. */
  exceedsTimeout: 'longer than the timeout',
  roundTripWhy: (time: string) => `A request for a vote and its answer take ${time} together.`,
  timeoutInTrips: (time: string, trips: number) => `timeout ${time} = ${trips} round trips`,
  timeLimit: (time: string) => `limit ${time}`,
  /** On the part of a timer that never ran. */
  reset: 'reset',
  waits: 'waits',
  timer: 'timer',
  timerWhy: (name: string) =>
    `${name} becomes a candidate when this timer ends, unless a heartbeat or its own vote resets it.`,
  votedFor: (name: string) => `voted for ${name}`,
  votedForItself: 'voted for itself',
  outages: { frozen: 'frozen', crashed: 'crashed' },
  plannedOutages: { frozen: 'freeze', crashed: 'crash' },
  outageWhy: (name: string) => `${name} sends and answers nothing during this time.`,
  leads: (name: string) => `${name} is the leader`,
  replacedAlive: (name: string) => `${name} was only frozen, but is replaced`,
  steppedDown: (name: string) => `No answer in time: ${name} steps down`,
  inTime: 'in time',
  tooLate: 'answer too late',
  votes: (count: number) => (count === 1 ? '1 vote' : `${count} votes`),
  span: (name: string, role: string, term: number) => `${name}: ${role} in term ${term}`,
  needed: (quorum: number) => `A leader needs ${quorum} votes`,
  elected: (name: string, time: string) => `${name} is elected after ${time}`,
  noLeader: (time: string) => `No leader after ${time}`,
  /** `best` is the most votes that any failed candidate got. */
  electionsFailed: (elections: number, best: number, quorum: number) =>
    `${elections === 1 ? 'Election' : `${elections} elections`} failed: ${best} of ${quorum} needed votes`,
};

const ko: typeof en = {
  seconds: (number) => `${number}초`,
  timeout: '타임아웃',
  extra: '+ 무작위',
  timeoutWhy: (range) =>
    `${range} 동안 리더가 없으면 선거를 열어요. 후보도 그 안에 이기지 못하면 선거를 새로 열어요.`,
  roundTrip: (time) => `왕복 ${time}`,
  exceedsTimeout: '타임아웃보다 길어요',
  roundTripWhy: (time) => `표를 요청하고 답을 받기까지 ${time} 걸려요.`,
  timeoutInTrips: (time, trips) => `타임아웃 ${time} = 왕복 ${trips}번`,
  timeLimit: (time) => `제한 ${time}`,
  reset: '되돌림',
  waits: '대기',
  timer: '타이머',
  timerWhy: (name) =>
    `${name}의 타이머예요. 하트비트를 받거나 투표하기 전에 끝나면 직접 후보로 나서요.`,
  votedFor: (name) => `${name}에 투표`,
  votedForItself: '자신에게 투표',
  outages: { frozen: '멈춤', crashed: '죽음' },
  plannedOutages: { frozen: '곧 멈춤', crashed: '곧 죽음' },
  outageWhy: (name) => `이 동안 ${name}에서는 아무 메시지도 나오지 않아요.`,
  leads: (name) => `리더는 ${name}`,
  replacedAlive: (name) => `멈췄을 뿐인 ${name} 대신 새 리더 선출`,
  steppedDown: (name) => `답이 제때 오지 않아 ${name} 물러남`,
  inTime: '제때 옴',
  tooLate: '늦게 온 답',
  votes: (count) => `${count}표`,
  span: (name, role, term) => `${name}: 임기 ${term}의 ${role}`,
  needed: (quorum) => `${quorum}표를 모으면 리더`,
  elected: (name, time) => `${time} 만에 ${name} 선출`,
  noLeader: (time) => `${time} 동안 리더 없음`,
  electionsFailed: (elections, best, quorum) =>
    `선거 ${elections === 1 ? '' : `${elections}번 `}실패: ${quorum}표가 필요한데 최다 ${best}표`,
};

export const timelineTexts = { en, ko } as const;
