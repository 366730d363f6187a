import { printAmount, refusalTexts, shortKey } from '../../../../explain/refusalWords';
import type { Lang } from '../../../../i18n/text';
import { requirementsOf } from '../../../../kube/labelSelectors';
import type {
  NodeSelectorTerm,
  Pod,
  PodAffinity,
  PodAffinityTerm,
  Requirement,
} from '../../../../kube/types';
import type { ByPlugin } from '../../sim/plugins';
import { requestsOf } from '../../sim/podRequests';
import { boardTexts } from './boardTexts';

interface DemandsProps {
  readonly pod: Pod;
  /** As it was in the attempt before: what is new since is marked. */
  readonly was: Pod | null;
  readonly lang: Lang;
  /** The plugin that reads the demand which is pointed at; '' = none is. */
  readonly onOutline: (plugin: string) => void;
}

/** What a pod asks of a node, as chips. */
export function Demands({ pod, was, lang, onOutline }: DemandsProps) {
  const demands = [...demandsOf(pod, lang)];
  const old = demandsOf(was ?? pod, lang);
  if (demands.length === 0) return <p className="look">{boardTexts[lang].noDemands}</p>;
  return (
    <ul className="board-chips mono" aria-label={boardTexts[lang].demands}>
      {demands.map(([text, plugin]) => (
        <li key={text}>
          <button
            type="button"
            title={plugin}
            data-new={!old.has(text)}
            onPointerEnter={() => onOutline(plugin)}
            onPointerLeave={() => onOutline('')}
            onClick={() => onOutline(plugin)}
            onFocus={() => onOutline(plugin)}
            onBlur={() => onOutline('')}
          >
            {old.has(text) ? text : `+ ${text}`}
          </button>
        </li>
      ))}
    </ul>
  );
}

/** Each in a few words, with the plugin that reads it. */
export function demandsOf(pod: Pod, lang: Lang): ReadonlyMap<string, string> {
  const words = boardTexts[lang];
  const { spec } = pod;
  const { nodeAffinity, podAffinity, podAntiAffinity } = spec.affinity ?? {};
  const ofNodes = ({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm) =>
    printAll([...matchExpressions, ...matchFields]);
  const ofPods = (rules: PodAffinity | undefined, say: typeof words.near) => {
    const one = ({ labelSelector = {}, topologyKey }: PodAffinityTerm) =>
      say(printAll(requirementsOf(labelSelector)) || '*', shortKey(topologyKey));
    return [
      ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map(one),
      ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm }) =>
        words.prefers(one(podAffinityTerm)),
      ),
    ];
  };
  const byPlugin: ByPlugin<'filter' | 'postFilter', readonly string[]> = {
    NodeResourcesFit: Object.entries(requestsOf(pod).requests).map(
      ([resource, amount]) => `${resource} ${printAmount(resource, amount)}`,
    ),
    NodeAffinity: [
      printAll(requirementsOf({ matchLabels: spec.nodeSelector ?? {} })),
      (nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [])
        .map(ofNodes)
        .join(refusalTexts[lang].or),
      ...(nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
        ({ preference }) => words.prefers(ofNodes(preference)),
      ),
    ],
    TaintToleration: (spec.tolerations ?? [])
      // Admission gives these two to every pod.
      .filter(
        ({ key = '', effect }) =>
          effect !== 'NoExecute' || !/^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key),
      )
      .map(({ key, value }) => words.tolerates(shortKey(key || '*') + (value ? `=${value}` : ''))),
    NodePorts: spec.containers.flatMap(({ ports = [] }) =>
      ports.map(({ hostPort }) => (hostPort ? `hostPort ${hostPort}` : '')),
    ),
    VolumeBinding: (spec.volumes ?? []).map(({ persistentVolumeClaim: claim }) =>
      claim instanceof Object && 'claimName' in claim ? `pvc ${claim.claimName}` : '',
    ),
    PodTopologySpread: (spec.topologySpreadConstraints ?? []).map((one) => {
      const said = words.spread(shortKey(one.topologyKey), one.maxSkew);
      return one.whenUnsatisfiable === 'DoNotSchedule' ? said : words.prefers(said);
    }),
    InterPodAffinity: [...ofPods(podAffinity, words.near), ...ofPods(podAntiAffinity, words.apart)],
    DefaultPreemption: [spec.priority ? words.priority(spec.priority) : ''],
  };
  return new Map(
    Object.entries(byPlugin).flatMap(([plugin, texts]) =>
      texts.filter((text) => text !== '').map((text) => [text, plugin] as const),
    ),
  );
}

const SIGNS: Readonly<Record<string, string>> = { In: '=', NotIn: '!=', Gt: '>', Lt: '<' };

function printAll(requirements: readonly Requirement[]): string {
  const print = ({ key, operator, values = [] }: Requirement) =>
    `${operator === 'DoesNotExist' ? '!' : ''}${shortKey(key)}${SIGNS[operator] ?? ''}${values.join('|')}`;
  return requirements.map(print).join(', ');
}
