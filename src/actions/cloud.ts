/** Actions that change machines and settings at the provider, without the cluster's knowledge. */

import type { LocalizedText } from '../i18n/text';
import {
  choiceSchema,
  providerSettingFields,
} from '../sim/control-plane/cloud-controller-manager/schema';
import {
  PROVIDER_ID,
  type ProviderView,
} from '../sim/control-plane/cloud-controller-manager/types';
import { name, serializeDuration } from '../sim/kube/config/valueSchemas';
import type { AnyAction } from '../sim/kube/contract/dispatch';
import { type ActionScene, type AvailableAction, defineAction } from './definition';

const getProviders = ({ entities }: ActionScene) =>
  entities.filter((entity): entity is ProviderView => entity.id === PROVIDER_ID);

function createAvailableAction(
  id: string,
  paletteLabel: LocalizedText,
  action: AnyAction,
): AvailableAction {
  return { id, paletteLabel, keywords: 'cloud provider', action };
}

const MACHINE_OPERATION_LABELS = {
  stop: { en: 'Stop', ko: '정지' },
  start: { en: 'Start', ko: '시작' },
  delete: { en: 'Delete', ko: '삭제' },
};
const PAST_OPERATIONS = { stop: 'stopped', start: 'started', delete: 'deleted' };

const machineAction = defineAction('machine', {
  requires: 'cloud',
  description: "Tells the cloud provider to stop, start or delete a node's machine.",
  example: { target: 'node-a', to: 'delete' },
  fields: { target: name, to: choiceSchema(['stop', 'start', 'delete']) },
  validate: ({ target }, _consistency, kube) =>
    kube?.kubelets.some((kubelet) => kubelet.name === target)
      ? null
      : {
          field: 'target',
          message: `${target} is not a node`,
          fix: 'use a name from cluster.nodes',
        },
  dispatch: ({ target, to }) => {
    const power = to === 'start' ? { type: 'START' } : { type: 'STOP', signal: 'KILL' };
    const body = { type: 'DELETE', machine: target };
    return [
      ...(to === 'delete' ? [{ to: PROVIDER_ID, body }] : []),
      { to: `kubelet/${target}`, body: power },
    ];
  },
  phrases: {
    en: ({ target, to }) => `${to} the machine of ${target}`,
    past: ({ target, to }) => `${PAST_OPERATIONS[to]} the machine of ${target}`,
    ko: ({ target, to }) => `${target} 머신 ${MACHINE_OPERATION_LABELS[to].ko}`,
  },
  getAvailable: (scene) =>
    getProviders(scene)
      .flatMap(({ machines }) => machines)
      .flatMap(({ name: target, state }) =>
        ([state === 'running' ? 'stop' : 'start', 'delete'] as const)
          .slice(0, state === 'deleted' ? 1 : 2)
          .map((to) => {
            const { en, ko } = MACHINE_OPERATION_LABELS[to];
            const paletteLabel = {
              en: `${en} the machine of ${target}`,
              ko: `${target} 머신 ${ko}`,
            };
            return createAvailableAction(`machine/${target}/${to}`, paletteLabel, {
              do: 'machine',
              target,
              to,
            });
          }),
      ),
});

/** Formats the changes as a scenario writes them: `outage true, rights machines hidden`. */
function formatSettingChanges({ do: _, ...changes }: AnyAction): string {
  const formatValue = (value: unknown) =>
    typeof value === 'number'
      ? serializeDuration(value)
      : JSON.stringify(value).replace(/["{}]/g, '').replace(/[:,]/g, ' ').replace(/null/g, '∞');
  return Object.entries(changes)
    .map(([key, value]) => `${key} ${formatValue(value)}`)
    .join(', ');
}

const OUTAGE_PHRASES = {
  begin: { en: 'begin a cloud outage', past: 'began a cloud outage', ko: '클라우드 장애 일으키기' },
  end: {
    en: "end the cloud's outage",
    past: "ended the cloud's outage",
    ko: '클라우드 장애 끝내기',
  },
};

function describeSettingChanges(action: AnyAction): Record<'en' | 'past' | 'ko', string> {
  const changes = formatSettingChanges(action);
  if (changes === 'outage true') return OUTAGE_PHRASES.begin;
  if (changes === 'outage false') return OUTAGE_PHRASES.end;
  const en = `set the cloud's ${changes}`;
  return { en, past: en, ko: `클라우드 설정 변경: ${changes}` };
}

const cloudAction = defineAction('cloud', {
  requires: 'cloud',
  description:
    'Changes the `latency`, `provisioning`, `outage`, `rights` or `quota` of the cloud provider. Omitted settings keep their values.',
  example: { rights: { machines: 'hidden' } },
  fields: providerSettingFields,
  dispatch: ({ do: _, ...terms }) => {
    const body = { type: 'TERMS', terms };
    return [{ to: PROVIDER_ID, body }];
  },
  phrases: {
    en: (action) => describeSettingChanges(action).en,
    past: (action) => describeSettingChanges(action).past,
    ko: (action) => describeSettingChanges(action).ko,
  },
  getAvailable: (scene) =>
    getProviders(scene).flatMap(({ terms: { outage, latency, rights, quota }, loadBalancers }) => {
      const createOption = (id: string, label: LocalizedText, change: object) =>
        createAvailableAction(`cloud/${id}`, label, { do: 'cloud', ...change });
      const restricted = Object.entries(rights).filter(([, right]) => right !== 'granted');
      const limits = Object.entries(quota).filter(([, max]) => max !== null);
      const setAll = (entries: [string, unknown][], to: unknown) =>
        Object.fromEntries(entries.map(([resourceType]) => [resourceType, to]));
      return [
        outage
          ? createOption(
              'recover',
              { en: "End the cloud's outage", ko: '클라우드 장애 끝내기' },
              { outage: false },
            )
          : createOption(
              'outage',
              { en: 'Begin a cloud outage', ko: '클라우드 장애 일으키기' },
              { outage: true },
            ),
        latency < 5e6
          ? createOption(
              'slow',
              { en: 'Make the cloud slow', ko: '클라우드 느리게' },
              { latency: 5e6 },
            )
          : createOption(
              'quick',
              { en: 'Make the cloud fast', ko: '클라우드 빠르게' },
              { latency: 1e5 },
            ),
        limits.length > 0
          ? createOption(
              'lift',
              { en: 'Lift the quota', ko: '쿼터 풀기' },
              { quota: setAll(limits, null) },
            )
          : createOption(
              'limit',
              { en: 'Allow no more load balancers', ko: '로드밸런서 추가 막기' },
              { quota: { loadBalancers: loadBalancers.length } },
            ),
        ...(restricted.length > 0
          ? [
              createOption(
                'grant',
                { en: 'Grant all permissions', ko: '모든 권한 주기' },
                { rights: setAll(restricted, 'granted') },
              ),
            ]
          : [
              createOption(
                'deny',
                { en: 'Deny machine lookups', ko: '머신 조회 거부하기' },
                { rights: { machines: 'denied' } },
              ),
              createOption(
                'hide',
                { en: 'Hide the machines', ko: '머신 숨기기' },
                { rights: { machines: 'hidden' } },
              ),
            ]),
      ];
    }),
});

export const cloudActions = [machineAction, cloudAction] as const;
