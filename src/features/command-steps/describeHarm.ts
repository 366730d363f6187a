/** States how an outage stands for its users, from the run. It names symptoms, and no cause. */

import type { Lang } from '../../i18n/text';
import { sumBy } from '../../sim/kernel/lists';
import { TRAFFIC_ID } from '../../sim/kube-proxy/types';
import type { Instant } from '../../store/instant';

/** As in the users' chart. */
const WINDOW_SECONDS = 5;

const TEXTS = {
  en: {
    none: 'No user is served',
    some: 'Some users’ requests fail',
    all: 'All users are served',
    pods: (count: number) => (count === 1 ? ', and 1 pod waits' : `, and ${count} pods wait`),
  },
  ko: {
    none: '사용자 요청이 모두 실패해요',
    some: '사용자 요청 일부가 실패해요',
    all: '사용자 요청이 모두 성공해요',
    pods: (count: number) => `. 파드 ${count}개가 기다려요`,
  },
};

export function describeHarm({ objects, at }: Pick<Instant, 'objects' | 'at'>, lang: Lang): string {
  const traffic = objects.get(TRAFFIC_ID);
  const recent = Object.values(traffic?.kind === 'traffic' ? traffic.services : {})
    .flatMap(({ users }) => users?.recent ?? [])
    .filter(({ second }) => second >= Math.floor(at / 1e6) - WINDOW_SECONDS);
  const texts = TEXTS[lang];
  let users = texts.all;
  if (recent.some(({ failed }) => failed > 0)) users = texts.some;
  if (recent.every(({ served }) => served === 0)) users = texts.none;
  const waiting = sumBy([...objects.values()], (view) =>
    Number(view.kind === 'pod' && view.node === ''),
  );
  return `${users}${waiting > 0 ? texts.pods(waiting) : ''}.`;
}
