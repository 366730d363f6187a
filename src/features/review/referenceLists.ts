/**
 * The reference lists on a chapter's review page: the definitions, commands and ports to memorize
 * for an exam.
 */

import { GLOSSARY } from '../../i18n/glossary';
import type { LocalizedText } from '../../i18n/text';
import { type Chapter, getChapterLessons } from '../catalog/lessonPath';
import { text } from './questions/topic';

export interface ReferenceList {
  readonly kind: 'definitions' | 'commands' | 'ports';
  readonly title: LocalizedText;
  readonly entries: readonly { readonly name: LocalizedText; readonly definition: LocalizedText }[];
}

/** `chapters` has the slugs of the chapters that list the row, separated by spaces. */
type Row = readonly [chapters: string, name: string, en: string, ko: string];

// biome-ignore format: a table, one line for each command
const COMMANDS: readonly Row[] = [
  ['overview', 'kubectl create deployment web --image=nginx --replicas=3', 'Create a Deployment', '디플로이먼트 만들기'],
  ['overview', 'kubectl expose deployment web --port=80', 'Give it a Service', '서비스로 노출하기'],
  ['overview', 'kubectl set image deployment/web nginx=nginx:1.28', 'Start a rollout', '롤아웃 시작하기'],
  ['overview', 'kubectl rollout undo deployment/web', 'Roll back to the previous revision', '이전 리비전으로 롤백하기'],
  ['filtering scoring', 'kubectl describe pod NAME', 'Read the FailedScheduling event', 'FailedScheduling 이벤트 읽기'],
  ['filtering scoring', 'kubectl label node NAME disk=ssd', 'Label a node', '노드에 레이블 붙이기'],
  ['filtering', 'kubectl taint node NAME gpu=true:NoSchedule', 'Add a taint; a trailing - removes it', '테인트 추가하기(끝에 -를 붙이면 제거)'],
  ['scoring', 'kubectl create priorityclass high --value=1000', 'Define a priority', '우선순위 정의하기'],
  ['controllers', 'kubectl create job now --from=cronjob/NAME', 'Run a CronJob once', '크론잡을 한 번 실행하기'],
  ['controllers', 'kubectl get pvc,pv,storageclass', 'See which claim has which volume', '클레임과 볼륨의 연결 보기'],
  ['controllers', 'kubectl delete rs NAME --cascade=orphan', 'Delete an owner, and keep its pods', '파드는 남기고 소유자만 삭제하기'],
  ['nodes kubeadm', 'kubectl drain NAME --ignore-daemonsets', 'Empty a node; uncordon opens it again', '노드 비우기(uncordon으로 다시 사용)'],
  ['nodes', 'kubectl get leases -n kube-system', 'See which instance leads', '리더인 인스턴스 확인하기'],
  ['apiserver', 'kubectl create role reader --verb=get,list --resource=pods', 'Define permissions', '권한 정의하기'],
  ['apiserver', 'kubectl create rolebinding ann --role=reader --user=ann', 'Grant a role', '롤 부여하기'],
  ['apiserver', 'kubectl auth can-i list pods --as=ann', 'Check a permission', '권한 확인하기'],
  ['etcd', 'etcdctl endpoint status --cluster -w table', 'Show the leader, the term and the log index', '리더, 임기, 로그 인덱스 보기'],
  ['etcd kubeadm', 'etcdctl snapshot save FILE', 'Back up etcd; with TLS, add --cacert, --cert and --key', 'etcd 백업하기(TLS에서는 --cacert, --cert, --key 추가)'],
  ['etcd kubeadm', 'etcdutl snapshot restore FILE --data-dir DIR', 'Restore into a new directory', '새 디렉터리에 복원하기'],
  ['etcd cap', 'etcdctl get KEY --consistency=s', 'Read from one member, perhaps a stale value', '멤버 하나에서 읽기(오래된 값일 수 있음)'],
  ['kubeadm', 'ls /etc/kubernetes/manifests', 'List the static pods’ files', '스태틱 파드의 파일 보기'],
  ['kubeadm', 'crictl ps -a; crictl logs ID', 'Inspect containers without the API server', 'API 서버 없이 컨테이너 살펴보기'],
  ['kubeadm', 'journalctl -u kubelet', 'Read the kubelet’s log', 'kubelet 로그 읽기'],
  ['kubeadm', 'kubeadm certs check-expiration', 'Show when certificates expire', '인증서 만료일 보기'],
  ['kubeadm', 'kubeadm certs renew all', 'Renew certificates; then restart the static pods', '인증서 갱신하기(이후 스태틱 파드 재시작)'],
  ['kubeadm', 'kubeadm upgrade apply VERSION', 'Upgrade the first control plane node', '첫 컨트롤 플레인 노드 업그레이드하기'],
  ['kubeadm', 'kubeadm upgrade node', 'Upgrade the remaining nodes', '나머지 노드 업그레이드하기'],
];

/** See "Ports and Protocols" in the Kubernetes reference. */
// biome-ignore format: a table, one line for each port
const PORTS: readonly Row[] = [
  ['overview apiserver kubeadm', '6443', 'kube-apiserver', 'kube-apiserver'],
  ['overview apiserver etcd kubeadm', '2379', 'etcd, for clients', 'etcd(클라이언트용)'],
  ['overview etcd kubeadm', '2380', 'etcd, between members', 'etcd(멤버 간 통신)'],
  ['overview nodes kubeadm', '10250', 'kubelet', 'kubelet'],
  ['overview nodes kubeadm', '10256', 'kube-proxy, for health checks', 'kube-proxy(헬스 체크)'],
  ['overview controllers kubeadm', '10257', 'kube-controller-manager', 'kube-controller-manager'],
  ['overview filtering scoring kubeadm', '10259', 'kube-scheduler', 'kube-scheduler'],
  ['overview nodes kubeadm', '30000–32767', 'NodePort Services', 'NodePort 서비스'],
];

export function getReferenceLists(chapter: Chapter): ReferenceList[] {
  const listChapterEntries = (rows: readonly Row[]) =>
    rows
      .filter(([chapters]) => chapters.split(' ').includes(chapter.slug))
      .map(([, name, en, ko]) => ({ name: text(name), definition: { en, ko } }));
  const terms = getChapterLessons(chapter).flatMap(({ id }) =>
    GLOSSARY.filter(({ lesson }) => lesson === id),
  );
  const lists: ReferenceList[] = [
    { kind: 'definitions', title: text('Definitions', '정의'), entries: terms },
    { kind: 'commands', title: text('Commands', '명령'), entries: listChapterEntries(COMMANDS) },
    {
      kind: 'ports',
      title: text('Default ports', '기본 포트'),
      entries: listChapterEntries(PORTS),
    },
  ];
  return lists.filter(({ entries }) => entries.length > 0);
}
