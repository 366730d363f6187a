import type { ShortfallView } from '../../diagnosis/shortfalls/shortfallView';
import type { WorkloadHistory } from '../../explain/object-history/workloadHistory';
import { formatTemplate } from '../../i18n/template';
import { formatCount } from '../../sim/base/text/plural';
import { TIME_UNITS } from '../../viz/kit/lanes';
import { formatRunTime } from '../../worker/lessons/narration';
import { texts as workloadTexts } from './workloadTexts';

/**
 * Texts of "Why 0/3?" and of the workload panel. A rule and a cause are the two halves of one
 * sentence.
 */
export const texts = {
  en: {
    timeUnits: TIME_UNITS.en,
    why: ({ question, summary }: ShortfallView) =>
      ({
        count: `Why ${summary}?`,
        update: 'Why is the update not done?',
        wait: 'What does it wait for?',
        state: 'Is anything missing?',
      })[question],
    sameForOthers: (count: number) => `The same goes for ${formatCount(count, 'more pod')}.`,
    retry: (time: string) => `Next try at ${time}.`,
    due: (time: string) => `Next run at ${time}.`,
    nextRun: 'next run',
    deleted: (time: string) => `deleted at ${time}`,
    waited: (time: string) => `waited ${time}`,
    afterFailure: (time: string) => `made ${time} after the last failure`,
    renewed: (count: number) => `${count} new`,
    ages: { old: 'old', new: 'new' },
    limits: {
      TooManyReplicas: 'The autoscaler wants {wish}, capped at {desired} by maxReplicas.',
      TooFewReplicas: 'The autoscaler wants {wish}, held at {desired} by minReplicas.',
      ScaleUpLimit: 'The autoscaler wants {wish}, but may not go above {desired} for now.',
      ScaleDownLimit: 'The autoscaler wants {wish}, but may not go below {desired} for now.',
    },
    nextTry: 'next try',
    autoscalerAt: (time: string) => `The autoscaler at ${time}`,
    counted: 'counted',
    sampleStatuses: {
      counted: 'pods counted',
      terminating: 'left out: terminating',
      failed: 'left out: failed',
      pending: 'set aside: Pending',
      unready: 'set aside: not ready',
      warming: 'set aside: just started',
      missing: 'set aside: no sample',
    },
    assumed: (amount: string) => `taken as ${amount}`,
    recalculated: 'Again, with those set aside counting against the change:',
    tolerated: 'within the tolerance',
    reversed: 'the direction is uncertain',
    stabilized: 'after recent proposals',
    desired: 'replicas',
    target: 'target',
    notCountedYet: 'not counted yet',
    unready: workloadTexts.en.notReady,
    times: (pods: number) => `× ${formatCount(pods, 'pod')}, rounded up`,
    workload: 'Workload',
    caption: 'Its pods over time',
    absent: 'It does not exist at this instant.',
    empty:
      'There is no workload. Apply a Deployment, a StatefulSet or a Job, and it is drawn here.',
    more: (count: number) => `${count} not drawn`,
    levels: {
      maxReplicas: (count: number) => `maxReplicas ${count}`,
      minReplicas: (count: number) => `minReplicas ${count}`,
      most: workloadTexts.en.atMost,
      least: workloadTexts.en.atLeast,
      wanted: (count: number) => `desired ${count}`,
      ready: (count: number) => `${count} ready`,
      unready: (count: number) => `${count} not ready`,
    },
    explanations: {
      most: 'No pod is added above this line: the desired number plus maxSurge, or a Job’s parallelism.',
      least:
        'An update takes no available pod away below this line: the desired number minus maxUnavailable.',
      maxReplicas: 'The autoscaler asks for no more, however high the load.',
      minReplicas: 'The autoscaler asks for no fewer, however low the load.',
      wanted: 'The desired number of pods.',
      ready: 'Pods whose condition Ready is true. Terminating pods are not counted.',
      unready: 'Pods that exist but cannot do their work. They count towards the upper line only.',
      retry: 'Its key waits in the controller’s queue until then.',
    },
    causes: {
      unconfirmed:
        'pod {name} is deleted, but {node} is unreachable and cannot confirm that it has stopped: it is not replaced until that node responds again; deleting the node or tainting it out-of-service is safe only once its machine is off',
      nodeSilent:
        'pod {name} is on {node}, which is unreachable or not ready; the view “Heartbeats” says when it is evicted, or why not',
      claimMissing: 'pod {name} needs the claim {by}, which does not exist',
      claimUnbound: 'pod {name} waits for its claim {by}, which has no volume',
      unschedulable: 'no node can take pod {name}',
      gated: 'a scheduling gate holds pod {name} back',
      image: 'the image of pod {name} cannot be pulled',
      config: 'a container of pod {name} cannot be created as specified',
      diskHeld: 'the disk of claim {by}, which pod {name} needs, is still attached to {node}',
      attaching: 'pod {name} waits until the disk of claim {by} is attached to {node}',
      mount: 'a volume of pod {name} cannot be mounted',
      outOfMemory: 'a container of pod {name} was killed for using too much memory',
      killedByProbe: 'the kubelet stops a container of pod {name} because it fails its probe',
      outlived:
        'container {container} of pod {name} has ended, but {by} still runs, and a pod ends only with all its containers; a sidecar belongs among the initContainers, with restartPolicy: Always',
      initializing: 'pod {name} waits until its init container {container} is done',
      crashes: 'a container of pod {name} starts but does not stay up',
      probe: 'pod {name} runs but fails its probe',
      readinessGate: 'pod {name} runs but waits for its readiness gate',
      unjudged: 'pod {name} has had no answer from {by} yet',
      ending: 'pod {name} has not ended yet',
      starting: 'pod {name} is still starting on {node}',
      warming: 'pod {name} has not been ready for minReadySeconds yet',
      quota: 'the quota {by} rejects what {kind} {name} wants to create',
      webhook: 'what {kind} {name} wants to create does not get past the webhook {by}',
      refused: 'the API server rejects what {kind} {name} wants to create',
      noLeader: 'no controller manager leads, so {kind} {name} is not reconciled',
      switchedOff: 'the {controller} is disabled, so {kind} {name} is not reconciled',
      syncFails: 'the {controller} failed in its last attempt to reconcile {name}',
      behind: 'the {controller} has not caught up with {name} yet',
      deleted: '{kind} {name} is being deleted and makes no more pods',
      paused: '{kind} {name} is paused: its template is not rolled out until it is resumed',
      suspended: '{kind} {name} is suspended and starts nothing',
      partition: 'the update stops at the partition {partition}: pods below it keep their version',
      onDelete: 'old pods are replaced only when you delete them',
      noNodes: 'no node suits its selector, affinity and tolerations',
      backOff: 'after failure number {failed}, Job {name} waits before it makes another pod',
      failed: 'Job {name} has failed permanently and tries no more',
      running: 'Job {name} is still running: a pod counts only when it has succeeded',
      complete: 'Job {name} is complete',
      notDue: 'CronJob {name} waits for its next time',
      missed: 'CronJob {name} has missed its time by more than startingDeadlineSeconds',
      never: 'the schedule of CronJob {name} names no time that ever comes',
      managed: 'Job {name} is left to another controller, which does not run here',
      whole: 'nothing is missing: the desired number of pods is ready',
    },
    rules: {
      predecessor: 'pod {next} is created only when {before} is ready, and',
      rolling: 'no old pod may go until a new one is available, and',
      recreating: 'new pods come only when all old ones have gone, and',
      outdated:
        'the template has changed, but a pod that is not ready is not replaced until you delete it, and',
      forbidden: 'no Job may begin while the last one runs, and',
    },
    terms: {
      available: 'available',
      useless: 'old and not available',
      mustStay: workloadTexts.en.mustStay,
      mayGo: 'old pods that may go',
      most: 'at most',
      there: 'already requested',
      mayCome: 'new pods that may come',
      wanted: 'desired',
      ready: workloadTexts.en.ready,
      lacking: 'missing',
      held: 'below the partition',
      updated: 'updated',
      toUpdate: 'still to update',
      succeeded: 'succeeded',
      toSucceed: 'still to succeed',
      tolerated: 'retries allowed',
      failed: 'failed',
      restarts: 'restarts',
      mayFail: 'may still fail',
    },
    notes: {
      held: 'below the partition',
      unmade: 'not created yet',
      removed: 'removed',
    },
  },
  ko: {
    timeUnits: TIME_UNITS.ko,
    why: ({ question, summary }: ShortfallView) =>
      ({
        count: `왜 ${summary}일까요?`,
        update: '왜 업데이트가 안 끝났을까요?',
        wait: '무엇을 기다릴까요?',
        state: '모자란 것이 있을까요?',
      })[question],
    sameForOthers: (count: number) => `다른 파드 ${count}개도 마찬가지예요.`,
    retry: (time: string) => `다음 시도는 ${time}에 해요.`,
    due: (time: string) => `다음 실행은 ${time}에 해요.`,
    nextRun: '다음 실행',
    deleted: (time: string) => `${time}에 삭제됨`,
    waited: (time: string) => `${time} 대기`,
    afterFailure: (time: string) => `앞의 실패 ${time} 뒤에 생성`,
    renewed: (count: number) => `새 버전 ${count}개`,
    ages: { old: '이전 버전', new: '새 버전' },
    limits: {
      TooManyReplicas:
        '오토스케일러는 {wish}개를 원하지만 maxReplicas 때문에 {desired}개에서 멈춰요.',
      TooFewReplicas: '오토스케일러는 {wish}개를 원하지만 minReplicas 때문에 {desired}개를 남겨요.',
      ScaleUpLimit: '오토스케일러는 {wish}개를 원하지만 지금은 {desired}개보다 늘릴 수 없어요.',
      ScaleDownLimit: '오토스케일러는 {wish}개를 원하지만 지금은 {desired}개보다 줄일 수 없어요.',
    },
    nextTry: '다음 시도',
    autoscalerAt: (time: string) => `${time}의 오토스케일러`,
    counted: '계산에 넣음',
    sampleStatuses: {
      counted: '계산에 넣은 파드',
      terminating: '제외: 종료 중',
      failed: '제외: 실패',
      pending: '보류: Pending',
      unready: '보류: 준비되지 않음',
      warming: '보류: 방금 시작함',
      missing: '보류: 측정값 없음',
    },
    assumed: (amount: string) => `가정한 값 ${amount}`,
    recalculated: '보류한 파드를 변화의 반대쪽으로 쳐서 다시:',
    tolerated: '허용 오차 안',
    reversed: '방향이 불확실함',
    stabilized: '최근 제안을 반영하면',
    desired: '레플리카',
    target: '목표',
    notCountedYet: '평균을 낸 뒤에 생김',
    unready: workloadTexts.ko.notReady,
    times: (pods: number) => `× 파드 ${pods}개, 올림`,
    workload: '워크로드',
    caption: '시간에 따른 파드',
    absent: '이 순간에는 없는 워크로드예요.',
    empty: '워크로드가 없어요. 디플로이먼트, 스테이트풀셋, 잡을 적용하면 여기에 그려져요.',
    more: (count: number) => `${count}개 생략`,
    levels: {
      maxReplicas: (count: number) => `maxReplicas ${count}`,
      minReplicas: (count: number) => `minReplicas ${count}`,
      most: workloadTexts.ko.atMost,
      least: workloadTexts.ko.atLeast,
      wanted: (count: number) => `의도한 수 ${count}`,
      ready: (count: number) => `${count}개 준비됨`,
      unready: (count: number) => `${count}개 준비되지 않음`,
    },
    explanations: {
      most: '이 선 위로는 파드를 더하지 않아요. 의도한 수 더하기 maxSurge, 잡이라면 parallelism이에요.',
      least:
        '업데이트는 이 선 아래로 쓸 수 있는 파드를 빼지 않아요. 의도한 수 빼기 maxUnavailable이에요.',
      maxReplicas: '부하가 아무리 높아도 오토스케일러는 이보다 늘리지 않아요.',
      minReplicas: '부하가 아무리 낮아도 오토스케일러는 이보다 줄이지 않아요.',
      wanted: '의도한 파드 수예요.',
      ready: 'Ready 컨디션이 참인 파드예요. 종료 중인 파드는 세지 않아요.',
      unready: '있지만 일할 수 없는 파드예요. 위쪽 선을 따질 때만 세어요.',
      retry: '그때까지 키가 컨트롤러의 큐에서 기다려요.',
    },
    causes: {
      unconfirmed:
        '{name} 파드는 지워졌지만 {node} 노드가 응답하지 않아 종료를 확인할 수 없어요. 노드가 다시 응답할 때까지 대체되지 않아요. 노드를 지우거나 out-of-service 테인트를 붙이는 것은 머신이 꺼진 뒤에만 안전해요',
      nodeSilent:
        '{name} 파드가 있는 {node} 노드가 응답하지 않거나 준비되지 않았어요. 언제 축출되는지, 왜 안 되는지는 “하트비트” 보기에 나와요',
      claimMissing: '{name} 파드에 필요한 {by} 클레임이 없어요',
      claimUnbound: '{name} 파드가 기다리는 {by} 클레임에 볼륨이 없어요',
      unschedulable: '{name} 파드를 받을 수 있는 노드가 없어요',
      gated: '스케줄링 게이트가 {name} 파드를 붙잡고 있어요',
      image: '{name} 파드의 이미지를 받아 올 수 없어요',
      config: '{name} 파드의 컨테이너를 적힌 대로 만들 수 없어요',
      diskHeld: '{name} 파드에 필요한 {by} 클레임의 디스크가 아직 {node} 노드에 연결되어 있어요',
      attaching: '{name} 파드는 {by} 클레임의 디스크가 {node} 노드에 연결되기를 기다려요',
      mount: '{name} 파드의 볼륨을 마운트할 수 없어요',
      outOfMemory: '{name} 파드의 컨테이너가 메모리를 너무 많이 써서 강제 종료됐어요',
      killedByProbe: '{name} 파드의 컨테이너가 프로브에 실패해서 kubelet이 종료시켜요',
      outlived:
        '{name} 파드의 {container} 컨테이너는 끝났지만 {by} 컨테이너가 아직 실행 중이에요. 파드는 컨테이너가 모두 끝나야 끝나요. 사이드카는 restartPolicy: Always를 붙여 initContainers에 적으세요',
      initializing: '{name} 파드는 초기화 컨테이너 {container}의 일이 끝나기를 기다려요',
      crashes: '{name} 파드의 컨테이너가 시작했다가 끝나 버려요',
      probe: '{name} 파드가 실행 중이지만 프로브에 실패해요',
      readinessGate: '{name} 파드가 실행 중이지만 준비성 게이트를 기다려요',
      unjudged: '{name} 파드가 아직 {by}의 답을 받지 못했어요',
      ending: '{name} 파드가 아직 끝나지 않았어요',
      starting: '{name} 파드가 {node}에서 아직 시작하는 중이에요',
      warming: '{name} 파드가 준비된 지 아직 minReadySeconds만큼 지나지 않았어요',
      quota: '{kind} {name}의 생성 요청을 {by} 쿼터가 거부해요',
      webhook: '{kind} {name}의 생성 요청이 {by} 웹훅을 통과하지 못해요',
      refused: '{kind} {name}의 생성 요청을 API 서버가 거부해요',
      noLeader: '리더인 컨트롤러 매니저가 없어서 {kind} {name}의 조정이 멈췄어요',
      switchedOff: '{controller} 컨트롤러가 꺼져 있어서 {kind} {name}의 조정이 멈췄어요',
      syncFails: '{name}에 대한 {controller}의 마지막 시도가 실패했어요',
      behind: '{controller}에서 {name}의 변화를 아직 처리하지 않았어요',
      deleted: '{kind} {name}의 삭제가 진행 중이라 파드를 더 만들지 않아요',
      paused: '{name} 디플로이먼트가 일시 정지돼서, 재개할 때까지 템플릿을 롤아웃하지 않아요',
      suspended: '{kind} {name}의 실행이 보류돼서 아무것도 시작하지 않아요',
      partition: '업데이트가 파티션 {partition}에서 멈춰요. 그 아래의 파드는 버전을 그대로 둬요',
      onDelete: '이전 파드는 직접 삭제해야 새 버전으로 바뀌어요',
      noNodes: '셀렉터, 어피니티, 톨러레이션에 맞는 노드가 없어요',
      backOff: '{name} 잡이 {failed}번 실패해서, 다음 파드를 만들기 전에 기다려요',
      failed: '{name} 잡이 완전히 실패해서 더 시도하지 않아요',
      running: '{name} 잡이 아직 실행 중이에요. 파드는 성공으로 끝나야 집계돼요',
      complete: '{name} 잡이 완료됐어요',
      notDue: '{name} 크론잡이 다음 시각을 기다려요',
      missed: '{name} 크론잡이 시각을 startingDeadlineSeconds보다 오래 놓쳤어요',
      never: '{name} 크론잡의 스케줄에 맞는 시각은 오지 않아요',
      managed: '{name} 잡은 여기에 없는 다른 컨트롤러가 맡아요',
      whole: '모자란 것이 없어요. 의도한 만큼 파드가 준비됐어요',
    },
    rules: {
      predecessor: '{next} 파드는 {before} 파드가 준비돼야 만들어지는데,',
      rolling: '새 파드를 쓸 수 있어야 이전 파드를 뺄 수 있는데,',
      recreating: '이전 파드가 모두 사라져야 새 파드를 만드는데,',
      outdated: '템플릿은 바뀌었지만 준비되지 않은 파드는 직접 지워야 새것으로 바뀌는데,',
      forbidden: '앞의 잡이 끝나야 새 잡을 시작하는데,',
    },
    terms: {
      available: '사용 가능',
      useless: '못 쓰는 이전 파드',
      mustStay: workloadTexts.ko.mustStay,
      mayGo: '빼도 되는 이전 파드',
      most: '최대',
      there: '이미 요청함',
      mayCome: '더해도 되는 새 파드',
      wanted: '의도한 수',
      ready: workloadTexts.ko.ready,
      lacking: '모자란 수',
      held: '파티션 아래',
      updated: '업데이트됨',
      toUpdate: '업데이트할 파드',
      succeeded: '성공',
      toSucceed: '더 성공해야 하는 수',
      tolerated: '허용된 재시도',
      failed: '실패',
      restarts: '재시작',
      mayFail: '더 실패해도 되는 수',
    },
    notes: {
      held: '파티션 아래',
      unmade: '아직 만들지 않음',
      removed: '삭제됨',
    },
  },
};
export type WorkloadHistoryTexts = (typeof texts)['en'];

export function describeShortfall(
  { cause, rule, values, retryAt }: Pick<ShortfallView, 'cause' | 'rule' | 'values' | 'retryAt'>,
  labels: WorkloadHistoryTexts,
): string {
  // Capitalize before substituting the names, which must keep their case.
  const text =
    `${rule === undefined ? '' : `${labels.rules[rule]} `}${labels.causes[cause]}.`.replace(
      /^[a-z]/,
      (first) => first.toUpperCase(),
    );
  return (
    formatTemplate(text, values) +
    (retryAt == null
      ? ''
      : ` ${labels[isScheduled(cause) ? 'due' : 'retry'](formatRunTime(retryAt))}`)
  );
}

/** Whether the next time is a scheduled run rather than a retry. */
export function isScheduled(cause: ShortfallView['cause']): boolean {
  return cause === 'notDue' || cause === 'missed';
}

/**
 * Returns the panel's headline. A workload with all its desired pods may still have fewer than its
 * autoscaler recommends.
 */
export function formatWorkloadHeadline(
  { shortfall, scaling }: WorkloadHistory,
  labels: WorkloadHistoryTexts,
): string {
  const text = new Map(Object.entries(labels.limits)).get(scaling?.limit ?? '');
  return shortfall.cause === 'whole' && text !== undefined && scaling?.stabilized != null
    ? formatTemplate(text, { wish: scaling.stabilized, desired: scaling.desired })
    : describeShortfall(shortfall, labels);
}
