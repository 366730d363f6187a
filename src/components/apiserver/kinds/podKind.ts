import { isSameJson } from '../../../kernel/json';
import { withLabelKeys } from '../../../kube/labelSelectors';
import type {
  Container,
  NodeSelectorTerm,
  Pod,
  PodAffinity,
  PodSpec,
  Requirement,
  Toleration,
} from '../../../kube/types';
import { type Causes, FINE, forbiddenField, invalidValue } from './causes';
import { hasOtherSpec, kind, withField, withStatusOf } from './kind';
import { podColumns } from './podColumns';
import { podDefaults, statusDefaults } from './podDefaults';
import { specCauses } from './podRules';
import { nameWarnings, podWarnings } from './podWarnings';

export const podKind = kind({
  apiVersion: 'v1',
  kind: 'Pod',
  resource: 'pods',
  isNamespaced: true,
  shortNames: ['po'],
  categories: ['all'],
  subresources: ['binding', 'eviction', 'status'],
  returnsDeleted: true,
  defaulted: (object) => {
    const spec = podDefaults((object as Pod).spec);
    // apis/core/v1/conversion.go, Convert_v1_Pod_To_core_Pod.
    const isNegative = (spec.terminationGracePeriodSeconds ?? 0) < 0;
    return withField(
      object,
      'spec',
      isNegative ? { ...spec, terminationGracePeriodSeconds: 1 } : spec,
    );
  },
  statusDefaulted: (object) =>
    withField(object, 'status', statusDefaults((object as Pod).status ?? {})),
  created: (object) => {
    const spec = withOwnLabels(object as Pod);
    return withField(withField(object, 'spec', spec), 'status', {
      phase: 'Pending',
      ...(spec.schedulingGates && {
        conditions: [{ ...GATED, lastTransitionTime: object.metadata.creationTimestamp }],
      }),
      qosClass: qosOf(spec),
    });
  },
  updated: withStatusOf,
  renewed: hasOtherSpec,
  refused: (object, before) => {
    const { spec } = object as Pod;
    if (before === null) return [...specCauses(spec, 'spec'), ...gateCauses(spec)];
    const { spec: old } = before as Pod;
    return isSameJson(spec, old) ? FINE : [...specCauses(spec, 'spec'), ...changeCauses(spec, old)];
  },
  warned: (object, before) =>
    before === null
      ? [...nameWarnings(object, "the Pod's hostname"), ...podWarnings(object as Pod, '')]
      : [],
  trigger: 'spec.nodeName',
  fields: (object) => {
    const { spec, status } = object as Pod;
    return {
      'spec.nodeName': spec.nodeName ?? '',
      'spec.restartPolicy': spec.restartPolicy ?? '',
      'spec.schedulerName': spec.schedulerName ?? '',
      'spec.serviceAccountName': spec.serviceAccountName ?? '',
      'spec.hostNetwork': String(spec.hostNetwork === true),
      'status.phase': status?.phase ?? '',
      'status.podIP': status?.podIP ?? '',
      'status.nominatedNodeName': status?.nominatedNodeName ?? '',
    };
  },
  // Where nobody runs it, or it has ended, there is nothing to wait for (core/pod/strategy.go, CheckGracefulDelete).
  grace: (object, asked) => {
    const { spec, status } = object as Pod;
    const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed';
    if ((spec.nodeName ?? '') === '' || isOver) return 0;
    const seconds = asked ?? spec.terminationGracePeriodSeconds ?? 0;
    return seconds < 0 ? 1 : seconds;
  },
  columns: podColumns,
});

/** The server says it, since no scheduler looks at such a pod (core/pod/strategy.go, applySchedulingGatedCondition). */
const GATED = {
  type: 'PodScheduled',
  status: 'False',
  reason: 'SchedulingGated',
  message: 'Scheduling is blocked due to non-empty scheduling gates',
};

function gateCauses({ nodeName, schedulingGates }: PodSpec): Causes {
  return nodeName && schedulingGates
    ? [forbiddenField('spec.nodeName', 'cannot be set until all schedulingGates have been cleared')]
    : FINE;
}

/** `matchLabelKeys` of its affinity are read once, when a pod is created (core/pod/strategy.go, mutatePodAffinity). */
function withOwnLabels({ metadata: { labels }, spec }: Pod): PodSpec {
  if (spec.affinity === undefined) return spec;
  const resolved = ({
    requiredDuringSchedulingIgnoredDuringExecution: needs,
    preferredDuringSchedulingIgnoredDuringExecution: wishes,
  }: PodAffinity): PodAffinity => ({
    ...(needs && {
      requiredDuringSchedulingIgnoredDuringExecution: needs.map((term) =>
        withLabelKeys(term, labels),
      ),
    }),
    ...(wishes && {
      preferredDuringSchedulingIgnoredDuringExecution: wishes.map((wish) => ({
        ...wish,
        podAffinityTerm: withLabelKeys(wish.podAffinityTerm, labels),
      })),
    }),
  });
  const { podAffinity, podAntiAffinity } = spec.affinity;
  const affinity = {
    ...spec.affinity,
    ...(podAffinity && { podAffinity: resolved(podAffinity) }),
    ...(podAntiAffinity && { podAntiAffinity: resolved(podAntiAffinity) }),
  };
  return { ...spec, affinity };
}

/** What counts when memory runs out: who has asked for how much (pkg/apis/core/v1/helper/qos). */
export function qosOf({ containers = [], initContainers = [] }: PodSpec): string {
  const all = [...containers, ...initContainers].map(({ resources = {} }) => resources);
  const names = ['cpu', 'memory'];
  const asks = ({ requests, limits }: (typeof all)[number]) =>
    names.some((name) => (requests?.[name] ?? limits?.[name]) !== undefined);
  if (!all.some(asks)) return 'BestEffort';
  const isFixed = all.every(({ requests = {}, limits = {} }) =>
    names.every((name) => limits[name] !== undefined && requests[name] === limits[name]),
  );
  return isFixed ? 'Guaranteed' : 'Burstable';
}

/** What a pod's specification allows to change (ValidatePodUpdate). */
const CHANGEABLE = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',');

function changeCauses(spec: PodSpec, old: PodSpec): Causes {
  for (const list of ['containers', 'initContainers'] as const)
    if ((spec[list] ?? []).length !== (old[list] ?? []).length)
      return [forbiddenField(`spec.${list}`, 'pod updates may not add or remove containers')];
  const deadline = deadlineCauses(spec.activeDeadlineSeconds, old.activeDeadlineSeconds);
  if (deadline.length > 0 && spec.activeDeadlineSeconds !== undefined) return deadline;
  // No scheduler has looked at it yet, so its choice of nodes may still be narrowed.
  const isGated = (old.schedulingGates ?? []).length > 0;
  const fixed = (one: PodSpec) =>
    ({
      ...one,
      containers: withoutImages(one.containers),
      initContainers: withoutImages(one.initContainers),
      activeDeadlineSeconds: undefined,
      tolerations: undefined,
      schedulingGates: undefined,
      ...(isGated && {
        nodeSelector: undefined,
        affinity: { ...one.affinity, nodeAffinity: undefined },
      }),
    }) as unknown as PodSpec;
  const [now, then] = [fixed(spec), fixed(old)];
  const changed = isSameJson(now, then)
    ? FINE
    : [
        forbiddenField(
          'spec',
          `pod updates may not change fields other than ${CHANGEABLE}\n${difference(then, now)}\n`,
        ),
      ];
  return [
    ...deadline,
    ...tolerationCauses(spec.tolerations, old.tolerations),
    ...newGateCauses(spec, old),
    ...(isGated ? [...selectorCauses(spec, old), ...termCauses(spec, old)] : FINE),
    ...changed,
  ];
}

function deadlineCauses(now: number | undefined, then: number | undefined): Causes {
  const refused = (why: string) => [invalidValue('spec.activeDeadlineSeconds', now, why)];
  if (now === undefined)
    return then === undefined
      ? FINE
      : refused('must not update from a positive integer to nil value');
  if (now < 0 || now >= 2 ** 31) return refused('must be between 0 and 2147483647, inclusive');
  return now > (then ?? now) ? refused('must be less than or equal to previous value') : FINE;
}

function newGateCauses({ schedulingGates = [] }: PodSpec, old: PodSpec): Causes {
  return schedulingGates.flatMap(({ name }, i) =>
    old.schedulingGates?.some((one) => one.name === name)
      ? FINE
      : forbiddenField(
          `spec.schedulingGates[${i}].name`,
          `only deletion is allowed, but found new scheduling gate '${name}'`,
        ),
  );
}

function selectorCauses({ nodeSelector: now }: PodSpec, { nodeSelector = {} }: PodSpec): Causes {
  if (Object.entries(nodeSelector).every(([key, value]) => now?.[key] === value)) return FINE;
  const sorted = now && Object.fromEntries(Object.entries(now).sort());
  const why = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)';
  return [invalidValue('spec.nodeSelector', sorted, why)];
}

/** Terms are alternatives: one more would widen the choice, one more requirement in a term narrows it. */
function termCauses(spec: PodSpec, old: PodSpec): Causes {
  const needs = 'requiredDuringSchedulingIgnoredDuringExecution';
  const field = `spec.affinity.nodeAffinity.${needs}.nodeSelectorTerms`;
  const [now, then = []] = [spec, old].map(
    ({ affinity }) => affinity?.nodeAffinity?.[needs]?.nodeSelectorTerms,
  );
  if (then.length === 0) return FINE;
  if (now?.length !== then.length) {
    const why = 'no additions/deletions to non-empty NodeSelectorTerms list are allowed';
    return [invalidValue(field, now?.map(inGo), why)];
  }
  const why = 'only additions are allowed (no mutations or deletions)';
  return now.flatMap((term, i) =>
    narrows(term, then[i]) ? FINE : invalidValue(`${field}[${i}]`, inGo(term), why),
  );
}

function narrows(now: NodeSelectorTerm, then: NodeSelectorTerm = {}): boolean {
  const lists = ['matchExpressions', 'matchFields'] as const;
  const isEmpty = (term: NodeSelectorTerm) => lists.every((list) => !term[list]?.length);
  // An empty term matches no node.
  if (isEmpty(then)) return isEmpty(now);
  return lists.every((list) =>
    (then[list] ?? []).every((one, i) => isSameJson(one, now[list]?.[i])),
  );
}

/** The server shows its inner type, whose fields have no names for JSON. */
function inGo({ matchExpressions, matchFields }: NodeSelectorTerm): object {
  const all = (list?: readonly Requirement[]) =>
    list?.map((one) => ({ Key: one.key, Operator: one.operator, Values: one.values ?? null })) ??
    null;
  return { MatchExpressions: all(matchExpressions), MatchFields: all(matchFields) };
}

function withoutImages(containers: readonly Container[] = []): readonly object[] {
  return containers.map((container) => ({ ...container, image: '' }));
}

function tolerationCauses(
  now: readonly Toleration[] = [],
  then: readonly Toleration[] = [],
): Causes {
  const key = ({ tolerationSeconds: _, ...rest }: Toleration) => rest;
  const isKept = (old: Toleration) => now.some((one) => isSameJson(key(one), key(old)));
  const why = 'existing toleration can not be modified except its tolerationSeconds';
  return then.every(isKept) ? FINE : [forbiddenField('spec.tolerations', why)];
}

/** The lines that differ, with three around them, as `diff -u` shows them. */
function difference(then: object, now: object): string {
  const [a, b] = [then, now].map((one) => JSON.stringify(one, null, 1).split('\n')) as [
    string[],
    string[],
  ];
  let start = 0;
  while (start < a.length && a[start] === b[start]) start += 1;
  let end = 0;
  while (end < a.length - start && a.at(-1 - end) === b.at(-1 - end)) end += 1;
  const first = Math.max(0, start - 3);
  const rest = Math.max(0, end - 3);
  const marked = (sign: string, lines: readonly string[]) => lines.map((line) => `${sign}${line}`);
  return [
    `@@ -${first + 1},${a.length - rest - first} +${first + 1},${b.length - rest - first} @@`,
    ...marked(' ', a.slice(first, start)),
    ...marked('-', a.slice(start, a.length - end)),
    ...marked('+', b.slice(start, b.length - end)),
    ...marked(' ', a.slice(a.length - end, a.length - rest)),
  ].join('\n');
}
