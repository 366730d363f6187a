import { oneOf, terms } from '../components/cloud/schema';
import { PROVIDER, type ProviderView } from '../components/cloud/types';
import type { Deed } from '../components/dispatch';
import { name, writtenDuration } from '../components/values';
import type { Text } from '../i18n/text';
import { type Offer, type Scene, verb } from './definition';

/** What happens at the provider, behind the cluster's back. */

const providersIn = ({ entities }: Scene) =>
  entities.filter((one): one is ProviderView => one.id === PROVIDER);

function offer(id: string, line: Text, action: Deed): Offer {
  return { id, line, find: 'cloud provider', action };
}

const DEEDS = { stop: ['Stop', '정지'], start: ['Start', '시작'], delete: ['Delete', '삭제'] };

const machine = verb('machine', {
  on: 'cloud',
  about:
    "A node's machine is made to `stop` or `start`, or the provider is told to `delete` it; `start` makes one if there is none.",
  example: { target: 'node-a', to: 'delete' },
  fields: { target: name, to: oneOf(['stop', 'start', 'delete']) },
  refuses: ({ target }, _lab, kube) =>
    kube?.kubelets.some((one) => one.name === target)
      ? null
      : { field: 'target', message: `${target} is no node`, remedy: 'name one of cluster.nodes' },
  direct: ({ target, to }) => {
    const power = to === 'start' ? { type: 'START' } : { type: 'STOP', signal: 'KILL' };
    const body = { type: 'DELETE', machine: target };
    return [
      ...(to === 'delete' ? [{ to: PROVIDER, body }] : []),
      { to: `kubelet/${target}`, body: power },
    ];
  },
  words: {
    en: ({ target, to }) => `${to} the machine of ${target}`,
    ko: ({ target, to }) => `${target} 머신 ${DEEDS[to][1]}`,
  },
  offers: (scene) =>
    providersIn(scene)
      .flatMap(({ machines }) => machines)
      .flatMap(({ name: target, state }) =>
        ([state === 'running' ? 'stop' : 'start', 'delete'] as const)
          .slice(0, state === 'deleted' ? 1 : 2)
          .map((to) => {
            const [en, ko] = DEEDS[to];
            const line = { en: `${en} the machine of ${target}`, ko: `${target} 머신 ${ko}` };
            return offer(`machine/${target}/${to}`, line, { do: 'machine', target, to });
          }),
      ),
});

/** As a document has it: `outage true, rights machines hidden`. */
function listed({ do: _, ...changes }: Deed): string {
  const said = (value: unknown) =>
    typeof value === 'number'
      ? writtenDuration(value)
      : JSON.stringify(value).replace(/["{}]/g, '').replace(/[:,]/g, ' ').replace(/null/g, '∞');
  return Object.entries(changes)
    .map(([key, value]) => `${key} ${said(value)}`)
    .join(', ');
}

const cloud = verb('cloud', {
  on: 'cloud',
  about:
    'Changes `latency`, `provisioning`, `outage`, `rights` or `quota` of the provider; what is not named stays.',
  example: { rights: { machines: 'hidden' } },
  fields: terms,
  direct: ({ do: _, ...terms }) => {
    const body = { type: 'TERMS', terms };
    return [{ to: PROVIDER, body }];
  },
  words: {
    en: (action) => `set the cloud's ${listed(action)}`,
    ko: (action) => `클라우드 설정 변경: ${listed(action)}`,
  },
  offers: (scene) =>
    providersIn(scene).flatMap(({ terms: { outage, latency, rights, quota }, loadBalancers }) => {
      const one = (id: string, en: string, ko: string, change: object) =>
        offer(`cloud/${id}`, { en, ko }, { do: 'cloud', ...change });
      const lacking = Object.entries(rights).filter(([, right]) => right !== 'granted');
      const limits = Object.entries(quota).filter(([, most]) => most !== null);
      const all = (wares: [string, unknown][], to: unknown) =>
        Object.fromEntries(wares.map(([ware]) => [ware, to]));
      return [
        outage
          ? one('recover', "End the cloud's outage", '클라우드 장애 끝내기', { outage: false })
          : one('outage', 'Begin a cloud outage', '클라우드 장애 일으키기', { outage: true }),
        latency < 5e6
          ? one('slow', 'Make the cloud slow', '클라우드 느리게', { latency: 5e6 })
          : one('quick', 'Make the cloud quick', '클라우드 빠르게', { latency: 1e5 }),
        limits.length > 0
          ? one('lift', 'Lift the quota', '할당량 풀기', { quota: all(limits, null) })
          : one('limit', 'Allow no more load balancers', '로드밸런서 추가 막기', {
              quota: { loadBalancers: loadBalancers.length },
            }),
        ...(lacking.length > 0
          ? [
              one('grant', 'Grant all rights', '모든 권한 주기', {
                rights: all(lacking, 'granted'),
              }),
            ]
          : [
              one('deny', 'Deny questions about machines', '머신 조회 거부하기', {
                rights: { machines: 'denied' },
              }),
              one('hide', 'Hide the machines', '머신 숨기기', { rights: { machines: 'hidden' } }),
            ]),
      ];
    }),
});

export const cloudVerbs = [machine, cloud] as const;
