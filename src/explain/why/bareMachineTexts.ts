/**
 * Sentences of the "Why?" root cause analysis for a cluster that the user installs by hand, where
 * the cause is often a skipped installation step.
 */

export const BARE_MACHINE_TEXTS = {
  swapIsOn: () => ({
    en: 'Swap has been on since the machine started. `swapoff -a` turns it off.',
    ko: '머신이 시작될 때부터 스왑이 켜져 있어요. `swapoff -a`로 끌 수 있어요.',
  }),
  programFailed: (program: string, node: string) => ({
    en: `${program}, started from a shell on ${node}, has ended with an error.`,
    ko: `${node} 머신의 셸에서 시작한 ${program} 프로그램이 오류로 끝났어요.`,
  }),
  etcdNotStarted: () => ({
    en: 'etcd has not been started on any machine.',
    ko: '어느 머신에서도 etcd를 시작하지 않았어요.',
  }),
  cannotStartPods: (node: string) => ({
    en: `containerd on ${node} cannot start pods, because a program is missing.`,
    ko: `${node} 머신의 containerd가 필요한 프로그램을 찾지 못해서 파드를 시작할 수 없어요.`,
  }),
  notInstalled: () => ({
    en: 'That program has not been installed on this machine.',
    ko: '이 머신에 그 프로그램을 설치하지 않았어요.',
  }),
  noRoute: (from: string, to: string) => ({
    en: `${from} has no route to the pods on ${to}.`,
    ko: `${from} 머신에 ${to} 노드의 파드로 가는 라우트가 없어요.`,
  }),
  routeNotAdded: (command: string) => ({
    en: `The network plugin connects only the pods of one machine. The route is added with \`${command}\`.`,
    ko: `이 네트워크 플러그인은 한 머신 안의 파드만 연결해요. 라우트는 \`${command}\` 명령으로 추가해요.`,
  }),
  kubeletRejects: (user: string, verb: string, resource: string) => ({
    en: `The kubelet rejects the API server, whose user \`${user}\` is not allowed to ${verb} ${resource}.`,
    ko: `API 서버의 사용자 \`${user}\`에 \`${verb} ${resource}\` 권한이 없어서 kubelet이 요청을 거부해요.`,
  }),
  notGranted: (user: string, resource: string) => ({
    en: `No ClusterRoleBinding has given \`${user}\` a role that covers ${resource}.`,
    ko: `\`${user}\` 사용자에게 ${resource} 권한을 주는 ClusterRoleBinding을 만들지 않았어요.`,
  }),
};
