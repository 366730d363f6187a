/**
 * Self-test questions about failovers, failed nodes, certificates and upgrades. Each topic is a
 * question template that yields one question for each combination of its parameters. The correct
 * answer is not written here: `readAnswer` reads it from a simulation of the scenario in
 * `experiment`. Times are in seconds.
 */

import {
  act,
  apply,
  command,
  countPods,
  createCluster,
  createWorkload,
  readLastOutput,
} from './manifests';
import { combine, createTopic } from './topic';

const LEADER_CRASH_SECOND = 14;
/** When a node's machine is stopped, deleted or cut off. */
const NODE_FAULT_SECOND = 15;

const failoverTopic = createTopic(
  'one-binary',
  combine([1, 2], [5, 30]),
  (deletedCount, waitSeconds) => {
    const timeline = [
      // The second replica starts late, so that the first one is the leader.
      act(0.001, 'crash', 'controller-manager-2'),
      apply(6, createWorkload('Deployment', { replicas: 3 })),
      act(9, 'restart', 'controller-manager-2'),
      act(LEADER_CRASH_SECOND, 'crash', 'controller-manager-1'),
      { at: '14.5s', do: 'delete', object: 'pod', selector: 'app=web', first: deletedCount },
    ];
    return {
      prompt: {
        en: `The leader of two kube-controller-managers crashes; its Lease lasts 15 s. You delete ${deletedCount} of a Deployment’s 3 pods. How many are ready ${waitSeconds} s later?`,
        ko: `kube-controller-manager 두 개 중 리더가 멈췄고, 리스 기간은 15초예요. 디플로이먼트의 파드 3개 중 ${deletedCount}개를 삭제하면 ${waitSeconds}초 뒤 준비된 파드는 몇 개일까요?`,
      },
      experiment: {
        cluster: { ...createCluster(1), controllers: { replicas: 2 } },
        timeline,
        seconds: LEADER_CRASH_SECOND + waitSeconds,
      },
      readAnswer: (get) => countPods(get, 'ready'),
    };
  },
);

const cloudMachineTopic = createTopic(
  'cloud',
  combine(['stop', 'delete'], [10, 90]),
  (to, waitSeconds) => {
    const timeline = [
      { ...act(NODE_FAULT_SECOND, 'machine', 'node-2'), to },
      command(NODE_FAULT_SECOND + waitSeconds, 'kubectl get node node-2'),
    ];
    return {
      prompt: {
        en: `You ${to} a node’s machine in the cloud’s console. What does kubectl get node say about it ${waitSeconds} s later?`,
        ko: `클라우드 콘솔에서 노드의 머신을 ${to === 'stop' ? '중지' : '삭제'}했어요. ${waitSeconds}초 뒤 kubectl get node에는 어떻게 나올까요?`,
      },
      reason: {
        en: 'A silent node stays Ready for about 50 s.',
        ko: '응답 없는 노드도 약 50초 동안은 Ready예요.',
      },
      experiment: {
        cluster: { ...createCluster(2), cloud: {} },
        timeline,
        seconds: NODE_FAULT_SECOND + waitSeconds + 1,
      },
      readAnswer: (get) => /NotFound|NotReady|Ready/.exec(readLastOutput(get))?.[0],
    };
  },
);

const isolatedZoneTopic = createTopic(
  'bad-tuesday',
  combine([1, 2], [20, 420]),
  (podsPerZone, waitSeconds) => {
    const timeline = [
      apply(8, createWorkload('Deployment', { replicas: 3 * podsPerZone })),
      act(NODE_FAULT_SECOND, 'isolate', 'node-3'),
    ];
    return {
      prompt: {
        en: `A Deployment has ${3 * podsPerZone} pods, ${podsPerZone} in each of three zones. One zone’s node is cut off; etcd keeps its quorum. How many of the pods really run ${waitSeconds} s later?`,
        ko: `디플로이먼트의 파드 ${3 * podsPerZone}개가 세 영역에 ${podsPerZone}개씩 있어요. 한 영역의 노드가 단절됐고 etcd는 쿼럼을 유지해요. ${waitSeconds}초 뒤 실제로 실행 중인 파드는 몇 개일까요?`,
      },
      reason: {
        en: 'Pods are replaced after about 6 minutes.',
        ko: '파드는 약 6분 뒤에 대체돼요.',
      },
      experiment: {
        cluster: createCluster(['a', 'b', 'c'].map((zone) => ({ zone }))),
        timeline,
        seconds: NODE_FAULT_SECOND + waitSeconds,
      },
      readAnswer: (get) => get('reallyRunning.labels.app=web'),
    };
  },
);

const DAYS_PER_MONTH = 30.4;

const certificatesTopic = createTopic(
  'certificates',
  combine([60, 300], ['cp-1', 'cp-2']),
  (days, node) => {
    const line = `ssh ${node} kubeadm certs renew all`;
    const cluster = { controlPlane: { nodes: 3, age: `${days}d` }, nodes: 1 };
    return {
      prompt: {
        en: `kubeadm set up three control plane nodes ${days} days ago. After this command, about how many months do the certificates of cp-1 have left?`,
        ko: `kubeadm으로 컨트롤 플레인 노드 3개를 ${days}일 전에 만들었어요. 아래 명령 뒤 cp-1의 인증서는 유효 기간이 약 몇 개월 남을까요?`,
      },
      listing: `$ ${line}`,
      experiment: { cluster, timeline: [command(4, line)], seconds: 8 },
      readAnswer: (get) =>
        Math.round(Number(get('machines.cp-1.certificateDays')) / DAYS_PER_MONTH),
    };
  },
);

const UPGRADE_COMMANDS = [
  'apt-get install -y kubeadm=1.37.1-1.1',
  'kubeadm upgrade apply v1.37.1 --yes',
  'apt-get install -y kubelet=1.37.1-1.1',
  'systemctl daemon-reload && systemctl restart kubelet',
];
/** Makes the packages of 1.37 installable. This command runs first, but the question omits it. */
const PREPARE_COMMAND =
  'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-mark unhold kubeadm kubelet';

const upgradeTopic = createTopic('upgrades', combine([1, 2, 4]), (count) => {
  const lines = UPGRADE_COMMANDS.slice(0, count);
  const timeline = [command(10, `ssh cp-1 '${[PREPARE_COMMAND, ...lines].join(' && ')}'`)];
  return {
    prompt: {
      en: 'cp-1 runs 1.36, and the packages of 1.37 are available. What runs there after these commands?',
      ko: 'cp-1은 1.36 버전이고 1.37 패키지를 설치할 수 있어요. 아래 명령 뒤에는 어떤 버전이 실행될까요?',
    },
    listing: lines.map((line) => `# ${line}`).join('\n'),
    experiment: {
      cluster: { controlPlane: 1, nodes: 1 },
      timeline,
      // Only `kubeadm upgrade`, the second command, takes minutes.
      seconds: count === 1 ? 30 : 150,
      kubeVersion: '1.36.3',
    },
    readAnswer(get) {
      /** Returns a minor version such as `1.37`, from an image's tag or a kubelet's version. */
      const readMinorVersion = (path: string) =>
        /1\.\d+/.exec(String(get(`machines.cp-1.${path}`)))?.[0];
      return `kube-apiserver ${readMinorVersion('components.kube-apiserver.image')}, kubelet ${readMinorVersion('kubeletVersion')}`;
    },
  };
});

export const OPERATION_TOPICS = [
  failoverTopic,
  cloudMachineTopic,
  isolatedZoneTopic,
  certificatesTopic,
  upgradeTopic,
];
