/**
 * Builds the data of the API server's figure of several pods. A lane is one pod's request on its
 * way through the server's stages (gates): how far it has come, and why it was rejected.
 */

import { GATES, type Gate } from '../../../../actions/gateActions';
import type { Lang } from '../../../../i18n/text';
import type { GateView } from '../../../../sim/cluster/inspection/apiserver/gateView';
import type { RequestTrace } from '../../../../sim/cluster/inspection/apiserver/traceBuilder';
import { toMilliValue } from '../../../../sim/kube/api/quantity';
import type { Pod } from '../../../../sim/kube/api/types';
import { clamp } from '../../../../viz/geometry';
import { countPassedGates } from '../gatesRequest';
import { laneTexts } from './laneTexts';

/** The layers that draw lanes. Each is named after the fields and rules that it shows. */
const LANE_TOPICS = ['cpuLimits', 'privileges', 'quota'] as const;
export type LaneTopic = (typeof LANE_TOPICS)[number];

/** Beside a single request's stages, `quota` is only a line of text. */
export function findLaneTopic(show: ReadonlySet<string>): LaneTopic | undefined {
  const hasOneTrack = show.has('stations') || show.has('request');
  return LANE_TOPICS.find((layer) => show.has(layer) && !(layer === 'quota' && hasOneTrack));
}

export interface Lane {
  readonly name: string;
  /** The pod's ID, which also gives its name the same color in the lesson's text. */
  readonly entity: string;
  readonly sender: string;
  /** The fields that matter, with what mutating admission has added so far. */
  readonly fields: readonly string[];
  /** The number of gates passed, with a fraction while the pod moves. */
  readonly position: number;
  readonly state: 'traveling' | 'rejected' | 'stored';
  /** The pod's CPU limit once it has reached the ResourceQuota check, and 0 before that. */
  readonly quotaUsage: number;
  readonly message: string;
  readonly verdict: { readonly wordings: readonly string[]; readonly isFailure: boolean } | null;
  /** What is wrong with the pod being in etcd, or ''. */
  readonly harm: string;
}

export interface LaneModel {
  readonly lanes: readonly Lane[];
  readonly rules: Readonly<Partial<Record<Gate, string>>>;
  /** An older pod that counts against the quota on pods, or how many there are; '' = none. */
  readonly resident: string;
}

interface LaneSource {
  readonly gate: Pick<
    GateView,
    | 'batch'
    | 'policy'
    | 'flags'
    | 'tokens'
    | 'grants'
    | 'guardedNamespaces'
    | 'permissions'
    | 'quota'
    | 'pods'
  >;
  readonly topic: LaneTopic;
  /** No pod counts as unwanted. */
  readonly isStandalone?: boolean;
  readonly lang: Lang;
}

/** As `share` goes from 0 to 1, the pods travel one after the other, in the order of sending. */
export function buildLaneModel(source: LaneSource, share: number): LaneModel {
  const { batch } = source.gate;
  const lanes: Lane[] = [];
  for (const [i, trace] of batch.entries())
    lanes.push(buildLane(source, trace, clamp(share * batch.length - i, 0, 1), lanes));
  const residents = source.topic === 'quota' ? listResidents(source) : [];
  return {
    lanes,
    rules: describeRules(source, lanes),
    resident: residents.length > 1 ? String(residents.length) : (residents[0] ?? ''),
  };
}

/** The namespace's pods that no lane has created. */
function listResidents({ gate: { pods, batch } }: LaneSource): string[] {
  const created = batch.filter(({ response }) => (response?.code ?? 0) < 400);
  return pods.filter((pod) => !created.some(({ name }) => name === pod));
}

function countPods(source: LaneSource, lanes: readonly Lane[]): number {
  return listResidents(source).length + lanes.filter(({ state }) => state === 'stored').length;
}

function toCpus(quantity: string | number | undefined): number | null {
  return quantity === undefined ? null : toMilliValue(String(quantity)) / 1000;
}

function readContainer(pod: unknown) {
  // The body may be anything, so each level is optional.
  const resources = (pod as Partial<Pod> | undefined)?.spec?.containers?.[0]?.resources;
  return { request: toCpus(resources?.requests?.cpu) ?? 0, limit: toCpus(resources?.limits?.cpu) };
}

function readMutatedContainer({ mutations, body }: RequestTrace) {
  return readContainer(mutations.at(-1)?.object ?? body);
}

function isPrivileged({ detail }: RequestTrace): boolean {
  return detail === 'privileged: true';
}

function describeFields({ topic, lang }: LaneSource, trace: RequestTrace): string[] {
  const texts = laneTexts[lang];
  const { request, limit } = readContainer(trace.body);
  if (topic === 'cpuLimits') return [texts.request(request), texts.limit(limit)];
  const place = texts.inNamespace(trace.namespace);
  if (topic === 'privileges')
    return [isPrivileged(trace) ? texts.privileged : texts.ordinary, place];
  const port = /^containerPort: (.+)/.exec(trace.detail)?.[1];
  return [place, ...(port ? [texts.port(port)] : [])];
}

/** Only the admin should get a privileged pod. A lesson marks any other with an annotation. */
function isUnwanted(trace: RequestTrace, user: string | undefined): boolean {
  const { annotations } = (trace.body as Partial<Pod> | undefined)?.metadata ?? {};
  return annotations?.['orrery/unwanted'] === 'true' || (user !== undefined && isPrivileged(trace));
}

function buildLane(
  source: LaneSource,
  trace: RequestTrace,
  share: number,
  earlier: readonly Lane[],
): Lane {
  const texts = laneTexts[source.lang];
  const user = source.gate.tokens.find(({ token }) => token === trace.token)?.user;
  const position = share * Math.min(GATES.length, countPassedGates(trace));
  const response = share === 1 ? trace.response : null;
  const state = response === null ? 'traveling' : response.code < 400 ? 'stored' : 'rejected';
  const [sent, { limit }] = [readContainer(trace.body), readMutatedContainer(trace)];
  const isWanted = source.isStandalone === true || !isUnwanted(trace, user);
  const isMutated = limit !== sent.limit && position > GATES.indexOf('mutation') + 0.5;
  // Rejecting an unwanted pod is no failure. The lanes about a quota teach the status codes.
  const listWordings = (reasons: string[]) =>
    isWanted || source.topic === 'quota'
      ? reasons.flatMap((it) => [`${response?.code}: ${it}`, it])
      : [`${texts.keptOut}: ${reasons[0]}`, texts.keptOut];
  const fields = describeFields(source, trace);
  const harm = isPrivileged(trace) ? texts.takesNode : texts.unwanted;
  return {
    name: trace.name,
    entity: `pod/${trace.namespace}/${trace.name}`,
    sender: user ?? texts.admin,
    fields: isMutated ? [...fields.slice(0, 1), `+ ${texts.limit(limit)}`] : fields,
    position,
    state,
    quotaUsage: position >= GATES.indexOf('admission') ? (limit ?? 0) : 0,
    message: response ? `${response.code} ${response.message || response.reason}` : trace.summary,
    verdict:
      state === 'rejected'
        ? { wordings: listWordings(listReasons(source, trace, earlier)), isFailure: isWanted }
        : null,
    harm: state === 'stored' && !isWanted ? harm : '',
  };
}

/**
 * Why the server rejected the pod, such as "request 2 > limit 1", from the longest wording down.
 */
function listReasons(source: LaneSource, trace: RequestTrace, earlier: readonly Lane[]): string[] {
  const { gate, lang, topic } = source;
  const texts = laneTexts[lang];
  const { message = '', reason = '' } = trace.response ?? {};
  const { request, limit } = readMutatedContainer(trace);
  const quota = toCpus(gate.policy.cpuQuota);
  if (trace.stage === 'authorization')
    return topic === 'quota' ? [texts.mayNot] : texts.noRights(trace.namespace);
  if (message.includes('disallowed by cluster policy')) return texts.noPrivileges;
  if (trace.rejectedBy === 'PodSecurity' && isPrivileged(trace))
    return texts.banned(trace.namespace);
  if (message.includes('.containerPort: Invalid value')) return [texts.invalidPort];
  if (topic === 'quota' && message.includes('exceeded quota')) return [texts.quotaFull];
  if (message.includes('must specify limits.cpu')) return [texts.needsLimit];
  if (limit !== null && request > limit) return [texts.aboveLimit(request, limit)];
  if (quota === null || !message.includes('exceeded quota')) return [reason];
  const used = earlier
    .filter(({ state }) => state === 'stored')
    .map(({ quotaUsage }) => quotaUsage);
  return [texts.aboveQuota([...used, limit].join('\u00a0+\u00a0'), quota)];
}

function describeRules(source: LaneSource, lanes: readonly Lane[]): LaneModel['rules'] {
  const { gate, topic, lang } = source;
  const { policy, flags, grants, guardedNamespaces } = gate;
  const texts = laneTexts[lang];
  const quota = toCpus(policy.cpuQuota);
  if (topic === 'cpuLimits')
    return {
      mutation: texts.defaultLimit(toCpus(policy.defaultCpuLimit)),
      validation: texts.limitRule,
      ...(quota !== null && { admission: texts.quota(quota) }),
    };
  if (topic === 'quota')
    return {
      authorization: gate.permissions
        .map((line) => line.replace(/ pods$/, '').replaceAll(' ', '\u00a0'))
        .join(', '),
      validation: texts.fieldRule,
      ...(gate.quota !== null && {
        admission: texts.podQuota(countPods(source, lanes), gate.quota),
      }),
    };
  const { subject, binding } = grants.find((grant) => grant.subject?.kind === 'User') ?? {};
  return {
    authorization:
      subject && binding ? texts.rights(subject.name, binding.detail.replace('-n ', '')) : '',
    validation: texts.allowsPrivileged(flags['allow-privileged'] === 'true'),
    admission: texts.bans(guardedNamespaces.join(', ')),
  };
}
