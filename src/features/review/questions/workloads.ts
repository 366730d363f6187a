/** Questions about rollouts and the workload kinds. */

import {
  apply,
  command,
  countPods,
  createCluster,
  createWorkload,
  readLastOutput,
} from './manifests';
import { combine, type Topic, YES_NO } from './topic';

export const WORKLOAD_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet', 'Job'];

function describeBound(replicas: number, [field, value]: [string, string | number]) {
  const amount =
    typeof value === 'number'
      ? value
      : `${value} × ${replicas} = ${(Number.parseInt(value, 10) * replicas) / 100}`;
  return {
    en: `Here ${field} decides: ${amount}.`,
    ko: `여기서는 ${field} 값(${amount})이 기준이에요.`,
  };
}

const rollout: Topic = {
  id: 'rollout',
  lesson: 'rollout',
  rule: {
    en: 'A rollout keeps at most replicas + maxSurge pods, and at least replicas − maxUnavailable available ones. A percentage rounds up for maxSurge and down for maxUnavailable.',
    ko: '롤아웃 중 파드는 최대 replicas + maxSurge개이고, 사용 가능한 파드는 최소 replicas − maxUnavailable개예요. 백분율은 maxSurge에서 올림, maxUnavailable에서 내림해요.',
  },
  variants: combine([4, 5], [1, '30%'], [0, '30%', 2], ['active', 'ready']).map(
    ([replicas, maxSurge, maxUnavailable, state]) => ({
      parameters: [replicas, maxSurge, maxUnavailable, state],
      reason: describeBound(
        replicas,
        state === 'ready' ? ['maxUnavailable', maxUnavailable] : ['maxSurge', maxSurge],
      ),
      prompt: {
        en: `This Deployment gets an image that cannot be pulled. When the rollout stalls, how many pods ${state === 'ready' ? 'are ready' : 'exist, old and new together'}?`,
        ko: `이 디플로이먼트의 이미지를 받을 수 없는 이미지로 바꿨어요. 롤아웃이 멈췄을 때 ${state === 'ready' ? '준비된 파드는' : '이전 파드와 새 파드는 모두'} 몇 개일까요?`,
      },
      listing: `replicas: ${replicas}\nstrategy:\n  rollingUpdate:\n    maxSurge: ${maxSurge}\n    maxUnavailable: ${maxUnavailable}`,
      experiment: {
        cluster: createCluster(2),
        timeline: [
          apply(
            5,
            createWorkload('Deployment', {
              replicas,
              strategy: { rollingUpdate: { maxSurge, maxUnavailable } },
            }),
          ),
          command(12, 'kubectl set image deployment/web app=nginx:does-not-exist'),
          command(24, 'kubectl get pods'),
        ],
        seconds: 25,
      },
      readAnswer: (get) => countPods(get, state),
    }),
  ),
};

function getSize(kind: string, count: number): object {
  if (kind === 'DaemonSet') return {};
  return kind === 'Job' ? { parallelism: count, completions: 6 } : { replicas: count };
}

const podCount: Topic = {
  id: 'pod-count',
  lesson: 'jobs',
  rule: {
    en: 'A Deployment and a StatefulSet keep their replicas, and a Job runs up to its parallelism. A DaemonSet runs one pod on each node whose taints it tolerates.',
    ko: '디플로이먼트와 스테이트풀셋은 replicas만큼, 잡은 최대 parallelism만큼 실행해요. 데몬셋은 테인트에 막히지 않는 노드마다 파드를 하나씩 실행해요.',
  },
  variants: combine(WORKLOAD_KINDS, [
    [3, 0, 2],
    [4, 0, 2],
    [3, 1, 4],
    [4, 1, 1],
    [2, 1, 3],
  ] as const).map(([kind, [nodes, tainted, count]]) => ({
    parameters: [kind, nodes, tainted, count],
    prompt: {
      en: `A cluster has ${nodes} nodes${tainted ? ', one with a NoSchedule taint' : ''}. How many pods does this workload run at the same time?`,
      ko: `노드가 ${nodes}개 있어요.${tainted ? ' 그중 하나에는 NoSchedule 테인트가 있어요.' : ''} 이 워크로드는 파드를 동시에 몇 개 실행할까요?`,
    },
    listing: Object.entries({ kind, ...getSize(kind, count) })
      .map((field) => field.join(': '))
      .join('\n'),
    experiment: {
      cluster: createCluster(
        Array.from({ length: nodes }, (_, i) =>
          i < tainted ? { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } : {},
        ),
      ),
      timeline: [
        apply(5, createWorkload(kind, getSize(kind, count))),
        command(17, 'kubectl get pods -o wide'),
      ],
      seconds: 18,
    },
    readAnswer: (get) => countPods(get, 'ready'),
  })),
};

const identity: Topic = {
  id: 'identity',
  lesson: 'stateful',
  rule: {
    en: 'Only a StatefulSet gives its pods stable names, and by default starts each after the one before is ready. Only a Job lets its pods finish.',
    ko: '스테이트풀셋만 파드에 고정된 이름을 주고, 기본적으로 앞 파드가 준비된 뒤에 다음 파드를 시작해요. 파드가 완료되도록 두는 것은 잡뿐이에요.',
  },
  labels: YES_NO,
  variants: WORKLOAD_KINDS.flatMap((kind): Topic['variants'] => {
    const createExperiment = (podSpec: object, ...actions: object[]) => ({
      cluster: createCluster(2),
      timeline: [apply(5, createWorkload(kind, getSize(kind, 2), podSpec)), ...actions],
      seconds: 30,
    });
    const listNames = (second: number) => command(second, 'kubectl get pods -o name');
    return [
      {
        parameters: [kind, 'name'],
        prompt: {
          en: `You delete a running pod of a ${kind}. Does its replacement have the same name?`,
          ko: `${kind}의 실행 중인 파드를 삭제했어요. 대체 파드의 이름은 같을까요?`,
        },
        experiment: createExperiment(
          {},
          listNames(11),
          { at: '13s', do: 'delete', object: 'pod', selector: 'app=web', first: 1 },
          listNames(29),
        ),
        readAnswer: (get) => readLastOutput(get, 12) === readLastOutput(get),
      },
      {
        parameters: [kind, 'order'],
        prompt: {
          en: `A ${kind} should run two pods at the same time. The first stays unready. Does the second wait for it before it is created?`,
          ko: `${kind}에서 파드 두 개를 함께 실행해야 하는데 첫 파드가 준비되지 않아요. 둘째 파드는 생성되지 않고 기다릴까요?`,
        },
        experiment: createExperiment(
          { containers: [{ name: 'app', image: 'nginx:does-not-exist' }] },
          command(29, 'kubectl get pods'),
        ),
        readAnswer: (get) => countPods(get, 'total') === 1,
      },
      {
        parameters: [kind, 'exit'],
        prompt: {
          en: `A container of a ${kind} exits with code 0. Is that container restarted?`,
          ko: `${kind}의 컨테이너가 종료 코드 0으로 끝났어요. 이 컨테이너는 재시작될까요?`,
        },
        experiment: createExperiment(
          { containers: [{ name: 'app', image: 'busybox', command: ['sleep', '5'] }] },
          command(
            29,
            'kubectl get pods -o custom-columns=RESTARTS:.status.containerStatuses[0].restartCount',
          ),
        ),
        readAnswer: (get) => /^[1-9]/m.test(readLastOutput(get)),
      },
    ];
  }),
};

const ownership: Topic = {
  id: 'ownership',
  lesson: 'reconcile-loop',
  rule: {
    en: 'A ReplicaSet counts the pods that match its selector, and replaces those that leave. The garbage collector deletes its pods with it, unless they are orphaned.',
    ko: '레플리카셋은 셀렉터에 맞는 파드를 세고, 빠진 만큼 새로 만들어요. 레플리카셋을 삭제하면 orphan으로 지정하지 않는 한 가비지 컬렉터가 파드도 삭제해요.',
  },
  variants: combine(
    [1, 2],
    [
      'delete pods --all',
      'label pods --all app-',
      'label pods --all tier=a',
      'delete rs web',
      'delete rs web --cascade=orphan',
    ],
  ).map(([replicas, line]) => ({
    parameters: [replicas, line],
    prompt: {
      en: `ReplicaSet web has replicas: ${replicas} and selects app=web. How many pods run once this command has taken effect?`,
      ko: `레플리카셋 web의 레플리카는 ${replicas}개이고 셀렉터는 app=web이에요. 이 명령이 반영되고 나면 파드가 몇 개 실행될까요?`,
    },
    listing: `$ kubectl ${line}`,
    experiment: {
      cluster: createCluster(1),
      timeline: [
        apply(5, createWorkload('ReplicaSet', { replicas })),
        command(10, `kubectl ${line}`),
      ],
      seconds: 20,
    },
    readAnswer: (get) => get('pods.ready'),
  })),
};

export const WORKLOAD_TOPICS = [rollout, podCount, identity, ownership];
