/** Texts of the disks figure, panel and card sections. */

import { createTranslator } from '../../hooks/useTexts';
import { withParticle } from '../../i18n/korean';
import type { DiskItem, FinalizerHold } from '../../sim/cluster/inspection/storage/viewTypes';
import type { VolumeRejection } from '../../sim/kube/api/storage';

export type DiskTexts = (typeof diskTexts)['en'];

/** An item's short label, and the first sentence of its explanation. */
type NewsTexts = Record<NonNullable<DiskItem['news']>, readonly [string, (name: string) => string]>;

export function explainDiskItem(
  { cause, name, by = '', rejectedVolumes = {}, stoppedComponent = '', news }: DiskItem,
  labels: DiskTexts,
): string {
  const list = Object.entries(rejectedVolumes).map(([reason, count]) =>
    labels.counted(count, labels.mismatchReasons[reason as VolumeRejection]),
  );
  return (
    (news ? `${labels.news[news][1](name)} ` : '') +
    createTranslator(labels.causes)(cause, { name, by }) +
    (list.length > 0 ? labels.skippedVolumes(list.join(', ')) : '') +
    (stoppedComponent && labels.controllerInactive(stoppedComponent))
  );
}

/** Describes which component removes a finalizer, and when. */
export function describeRelease(
  { until, by, stoppedComponent }: FinalizerHold,
  labels: DiskTexts,
): string {
  return (
    createTranslator(labels.finalizerConditions)(until, { by: by && labels.currentBlockers(by) }) +
    (stoppedComponent && labels.controllerInactive(stoppedComponent))
  );
}

export const diskTexts = {
  en: {
    set: 'StatefulSet',
    noPod: 'no pod',
    noVolume: 'no volume',
    notYet: 'not yet',
    deleted: 'Deleted',
    revealedNextStep: 'The next step shows the answer.',
    finalizer: 'finalizer',
    finalizerLegend: 'A gray bar is a finalizer: it delays a deletion.',
    news: {
      off: ['off', (name: string) => `The machine of ${name} is off.`],
      silent: ['silent', (name: string) => `${name} sends no heartbeats.`],
      fresh: [
        'new, empty',
        () => 'It was created empty: an earlier claim of this name had another disk.',
      ],
    } as NewsTexts,
    add: 'Add a volume',
    addTooltip: 'Applies a PersistentVolume for this claim: a folder of the node (hostPath).',
    find: 'Find by name',
    hint: 'Click anything to see why. A bar at an edge is a finalizer.',
    disk: 'Its disk',
    state: 'Status',
    whyTerminating: 'Deleted. What holds it?',
    whatBlocksDeletion: 'What would hold it, if deleted?',
    formatSeconds: (seconds: number) =>
      seconds < 180 ? `${seconds} s` : `${Math.floor(seconds / 60)} min`,
    formatAge: (span: string) => `${span} old`,
    heldFor: (span: string) => `Held for ${span} so far by the finalizer`,
    currentBlockers: (names: string) => ` (now: ${names})`,
    controllerInactive: (controller: string) => ` But the ${controller} is not running.`,
    skippedVolumes: (list: string) => ` Skipped volumes: ${list}.`,
    counted: (count: number, what: string) => `${count} ${what}`,
    why: (status: string) => `Why ${status}?`,
    shown: (count: number, total: number) => `${count} of ${total}, those in trouble first`,
    causes: {
      set: 'A StatefulSet numbers its pods and makes a claim for each. READY counts the pods that are ready.',
      unborn:
        'StatefulSet {by} has not created {name} yet. By default each pod waits until the one before it is ready.',
      uses: 'Pod {name} finds its disk by the name of a claim: {by}.',
      ending: 'Pod {name} is shutting down. It uses claim {by} until it is gone.',
      ended: 'Pod {name} has ended, but counts as a user of claim {by} until it is deleted.',
      awaitsClaim: 'Pod {name} waits until claim {by} has a volume.',
      awaitsNode: 'Pod {name} waits for the scheduler.',
      awaitsDisk: 'Pod {name} waits until its disk is attached to {by}.',
      starting: 'Pod {name} has not started yet. The kubelet of {by} mounts its volumes first.',
      unplaced: 'The scheduler has found no node for pod {name}.',
      elsewhere:
        'Pod {name} waits: its disk is still attached to {by}, and serves one node at a time.',
      unmounted: 'A volume of pod {name} cannot be made ready on {by}.',
      bound: 'Claim {name} is bound to its volume. No other claim can have that.',
      kept: 'No pod uses claim {name}. It keeps its volume anyway.',
      missing: 'A pod names claim {name}, which does not exist.',
      lost: 'Claim {name} has lost volume {by}, and gets no other.',
      off: 'Claim {name} cannot be bound: the {by} is not running.',
      named: 'Claim {name} wants only volume {by}, which is missing, taken or unfit.',
      found: 'A volume fits claim {name}. The binder looks at waiting claims every 15 s.',
      consumer:
        'Claim {name} waits until the scheduler picks a node for its pod: class {by} says WaitForFirstConsumer.',
      noClass: 'No volume fits claim {name}, and its class {by} does not exist.',
      noVolume: 'No volume fits claim {name}, and no provisioner creates one.',
      declined: 'The provisioner {by} has failed to create a volume for {name}, and tries again.',
      ordered: 'Claim {name} waits for the provisioner {by} to create its volume.',
      free: 'This volume is free for a claim that it fits.',
      reserved: 'This volume is reserved for claim {by}.',
      retains: 'The disk of claim {by}. When that claim goes, it stays with its data (Retain).',
      deletes:
        'The disk of claim {by}. When that claim goes, it is deleted with its data (Delete).',
      released:
        'Its claim {by} was deleted. It keeps the data, so no new claim gets it, even of that name.',
      doomed: 'Its claim {by} was deleted. The provisioner will delete the disk.',
      failed: 'Its claim {by} was deleted, and the disk could not be deleted.',
      attaching: 'The driver {by} has been asked to attach the disk to {name}.',
      attached: 'The driver {by} has attached the disk to {name}. A VolumeAttachment records that.',
      detaching: 'The driver {by} has been asked to detach the disk from {name}.',
      attachFails: 'The driver {by} could not attach the disk to {name}.',
      detachFails: 'The driver {by} could not detach the disk from {name}.',
      stranded:
        'The disk cannot be detached normally. It is force-detached 6 minutes after its pod there is gone.',
      listed:
        'The controller-manager itself has attached the disk to {name}. Only the node’s status records that.',
      direct: 'The kubelet of {name} has mounted this volume. There is no VolumeAttachment for it.',
    },
    finalizerConditions: {
      unused: 'The PVC protection controller removes the finalizer when no pod uses the claim{by}.',
      unbound:
        'The PV protection controller removes the finalizer when no claim is bound to it{by}.',
      unattached: 'The driver’s attacher removes the finalizer when it is attached to no node{by}.',
      detached: 'The driver’s attacher removes the finalizer when the disk is off the node.',
      destroyed: 'The provisioner removes the finalizer when it has deleted the disk itself.',
      removed: 'The controller that added the finalizer must remove it.',
    },
    mismatchReasons: {
      taken: 'taken',
      phase: 'not Available',
      selector: 'with other labels',
      deleting: 'being deleted',
      size: 'too small',
      class: 'of another class',
      attributes: 'with other attributes',
      volumeMode: 'of another volumeMode',
      accessModes: 'with other access modes',
    },
    headings: {
      pods: 'Pod',
      claims: 'Claim (PVC)',
      volumes: 'Volume (PV)',
      nodes: 'Node',
    },
    columns: {
      pods: 'A pod names claims, never disks.',
      claims: 'A PersistentVolumeClaim asks for a disk of some size and class.',
      volumes: 'A PersistentVolume represents one real disk.',
      nodes: 'The machine on which the disk can be used now.',
    },
    states: {
      attaching: 'attaching',
      attached: 'attached',
      detaching: 'detaching',
      mounted: 'mounted',
    },
    deletes: {
      pods: 'Delete pod',
      claims: 'Delete claim',
      volumes: 'Delete volume',
    },
  },
  ko: {
    set: '스테이트풀셋',
    noPod: '파드 없음',
    noVolume: '볼륨 없음',
    notYet: '아직 없음',
    deleted: '삭제 요청',
    revealedNextStep: '다음 단계에서 알려 줘요.',
    finalizer: '파이널라이저',
    finalizerLegend: '회색 막대는 삭제를 늦추는 파이널라이저예요.',
    news: {
      off: ['꺼짐', (name: string) => `${name} 머신이 꺼져 있어요.`],
      silent: ['무응답', (name: string) => `${name} 노드가 응답하지 않아요.`],
      fresh: [
        '새 빈 디스크',
        () => '빈 채로 새로 만들었어요. 이름이 같던 이전 클레임의 디스크가 아니에요.',
      ],
    } as NewsTexts,
    add: '볼륨 추가',
    addTooltip: '이 클레임 몫의 PersistentVolume을 적용해요. 노드의 폴더(hostPath)예요.',
    find: '이름으로 찾기',
    hint: '무엇이든 누르면 이유가 나와요. 가장자리의 막대는 파이널라이저예요.',
    disk: '디스크',
    state: '상태',
    whyTerminating: '지웠는데 무엇이 붙잡고 있나요?',
    whatBlocksDeletion: '지우면 무엇이 붙잡나요?',
    formatSeconds: (seconds: number) =>
      seconds < 180 ? `${seconds}초` : `${Math.floor(seconds / 60)}분`,
    formatAge: (span: string) => `생긴 지 ${span}`,
    heldFor: (span: string) => `${span}째 붙잡고 있는 파이널라이저`,
    currentBlockers: (names: string) => `(지금은 ${names})`,
    controllerInactive: (controller: string) =>
      ` 그런데 ${withParticle(controller, '이/가')} 실행 중이 아니에요.`,
    skippedVolumes: (list: string) => ` 지나친 볼륨: ${list}.`,
    counted: (count: number, what: string) => `${what} ${count}개`,
    why: (status: string) => `왜 ${status} 상태인가요?`,
    shown: (count: number, total: number) => `${total}개 중 ${count}개, 문제 있는 것부터`,
    causes: {
      set: '스테이트풀셋은 파드에 번호를 붙이고 저마다 클레임을 만들어 줘요. 숫자는 준비된 파드 수예요.',
      unborn:
        '{by} 스테이트풀셋이 {name} 파드를 아직 안 만들었어요. 기본으로는 앞의 파드가 준비돼야 만들어요.',
      uses: '{name} 파드는 {by} 클레임의 이름으로 디스크를 찾아요.',
      ending: '{name} 파드가 종료 중이에요. 사라질 때까지는 {by} 클레임을 써요.',
      ended: '{name} 파드는 끝났지만, 지울 때까지는 {by} 클레임을 쓰는 것으로 쳐요.',
      awaitsClaim: '{name} 파드는 {by} 클레임에 볼륨이 생기기를 기다려요.',
      awaitsNode: '{name} 파드는 스케줄러를 기다려요.',
      awaitsDisk: '{name} 파드는 디스크가 {by} 노드에 연결되기를 기다려요.',
      starting: '{name} 파드는 아직 시작 전이에요. {by}의 kubelet이 볼륨부터 마운트해요.',
      unplaced: '스케줄러가 {name} 파드를 둘 노드를 찾지 못했어요.',
      elsewhere:
        '{name} 파드가 기다려요. 한 노드에만 연결되는 디스크가 아직 {by} 노드에 연결되어 있어요.',
      unmounted: '{name} 파드의 볼륨을 {by} 노드에 준비하지 못했어요.',
      bound: '{name} 클레임은 볼륨에 바인딩되어 있어요. 다른 클레임은 그 볼륨을 못 써요.',
      kept: '{name} 클레임을 쓰는 파드가 없어요. 그래도 볼륨은 그대로 갖고 있어요.',
      missing: '파드가 찾는 {name} 클레임이 없어요.',
      lost: '{name} 클레임이 {by} 볼륨을 잃었어요. 다른 볼륨은 받지 않아요.',
      off: '{name} 클레임을 바인딩할 {by} 컴포넌트가 실행 중이 아니에요.',
      named: '{name} 클레임은 {by} 볼륨만 원하는데, 없거나 이미 쓰이고 있거나 맞지 않아요.',
      found: '{name} 클레임에 맞는 볼륨이 있어요. 바인더는 기다리는 클레임을 15초마다 봐요.',
      consumer:
        '{name} 클레임은 스케줄러가 파드의 노드를 고르기를 기다려요. {by} 클래스가 WaitForFirstConsumer예요.',
      noClass: '{name} 클레임에 맞는 볼륨이 없고, {by} 클래스도 없어요.',
      noVolume: '{name} 클레임에 맞는 볼륨이 없고, 만들어 줄 프로비저너도 없어요.',
      declined: '{by} 프로비저너가 {name} 클레임의 볼륨을 만들지 못해 다시 시도하고 있어요.',
      ordered: '{name} 클레임은 {by} 프로비저너가 볼륨을 만들기를 기다려요.',
      free: '맞는 클레임이 오면 내줄 빈 볼륨이에요.',
      reserved: '{by} 클레임 몫으로 잡아 둔 볼륨이에요.',
      retains: '{by} 클레임의 디스크예요. 클레임이 사라져도 데이터와 함께 남아요(Retain).',
      deletes: '{by} 클레임의 디스크예요. 클레임이 사라지면 데이터와 함께 지워져요(Delete).',
      released:
        '{by} 클레임이 사라졌어요. 데이터가 남아 있어서 이름이 같은 새 클레임에도 주지 않아요.',
      doomed: '{by} 클레임이 사라졌어요. 프로비저너가 디스크를 지울 차례예요.',
      failed: '{by} 클레임이 사라졌는데 디스크를 지우지 못했어요.',
      attaching: '{by} 드라이버에게 디스크를 {name} 노드에 연결해 달라고 했어요.',
      attached:
        '{by} 드라이버가 디스크를 {name} 노드에 연결했어요. VolumeAttachment가 그 기록이에요.',
      detaching: '{by} 드라이버에게 디스크를 {name} 노드에서 분리해 달라고 했어요.',
      attachFails: '{by} 드라이버가 디스크를 {name} 노드에 연결하지 못했어요.',
      detachFails: '{by} 드라이버가 디스크를 {name} 노드에서 분리하지 못했어요.',
      stranded:
        '디스크를 정상적으로 분리할 수 없어요. 그 노드의 파드가 사라지고 6분 뒤에 강제로 분리해요.',
      listed:
        '컨트롤러 매니저가 직접 디스크를 {name} 노드에 연결했어요. 노드의 status에만 적혀 있어요.',
      direct: '{name}의 kubelet이 이 볼륨을 마운트했어요. VolumeAttachment는 없어요.',
    },
    finalizerConditions: {
      unused: '클레임을 쓰는 파드가 없어지면 PVC 보호 컨트롤러가 파이널라이저를 제거해요{by}.',
      unbound: '바인딩된 클레임이 없어지면 PV 보호 컨트롤러가 파이널라이저를 제거해요{by}.',
      unattached:
        '어느 노드에도 연결되어 있지 않으면 드라이버의 어태처가 파이널라이저를 제거해요{by}.',
      detached: '디스크를 노드에서 분리하고 나면 드라이버의 어태처가 파이널라이저를 제거해요.',
      destroyed: '실제 디스크를 지우고 나면 프로비저너가 파이널라이저를 제거해요.',
      removed: '파이널라이저를 붙인 컨트롤러가 제거해야 해요.',
    },
    mismatchReasons: {
      taken: '사용 중',
      phase: 'Available 아님',
      selector: '레이블 다름',
      deleting: '지우는 중',
      size: '너무 작음',
      class: '클래스 다름',
      attributes: '속성 다름',
      volumeMode: 'volumeMode 다름',
      accessModes: '접근 모드 다름',
    },
    headings: {
      pods: '파드',
      claims: '클레임(PVC)',
      volumes: '볼륨(PV)',
      nodes: '노드',
    },
    columns: {
      pods: '파드에는 디스크가 아니라 클레임의 이름이 적혀요.',
      claims: 'PersistentVolumeClaim은 어떤 크기와 클래스의 디스크를 달라는 요청이에요.',
      volumes: 'PersistentVolume은 실제 디스크 하나를 나타내요.',
      nodes: '지금 그 디스크를 쓸 수 있는 머신이에요.',
    },
    states: {
      attaching: '연결 중',
      attached: '연결됨',
      detaching: '분리 중',
      mounted: '마운트됨',
    },
    deletes: {
      pods: '파드 삭제',
      claims: '클레임 삭제',
      volumes: '볼륨 삭제',
    },
  },
};
