import { GAP_TRANSLATIONS } from '../../../explain/unmodelledTexts';
import { claimsOf } from '../../../kube/storage';
import type {
  Condition,
  ContainerStatus,
  KubeObject,
  Node,
  Pod,
  PodDisruptionBudget,
} from '../../../kube/types';
import { openEditorFor } from '../../../store/editing';
import { changeView, select } from '../../../store/store';
import { useIsStill, useObject } from '../../../ui/asking';
import { CardHead, EntityLinks, Fields, Recent, Why } from '../../../ui/card';
import { useCardSay } from '../../../ui/cardWords';
import { part } from '../../../ui/later';
import { printTime } from '../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import { Troubles } from '../../kubelet/page/Troubles';
import type { KubeletView } from '../../kubelet/types';
import { unmodelledOf } from '../../unmodelled';
import type { ViewObject } from '../../viewObject';
import type { ObjectAnswer, SaidEvent } from '../inquiries';
import { WORKLOAD } from '../names';
import type { PodView, WorkloadView } from '../objects';
import { type ObjectTexts, texts } from './objectTexts';

const WhyShort = part(() => import('../../controllers/page/WhyShort'));
const WhyDisk = part(async () => ({
  default: (await import('../../storage/page/DisksPanel')).WhyDisk,
}));
const WhyWaiting = part(() => import('../../controllers/page/services/WhyWaiting'));

/** What stands in a column and says nothing. */
const NOTHING = ['', '<none>', '<unset>', 'N/A'];
/** As one types kinds that would fill the heading by themselves. */
const SHORT: Readonly<Record<string, string>> = {
  persistentvolume: 'pv',
  persistentvolumeclaim: 'pvc',
  poddisruptionbudget: 'pdb',
  customresourcedefinition: 'crd',
  horizontalpodautoscaler: 'hpa',
  replicationcontroller: 'rc',
};
/** Columns that name another object, with its kind. */
const NAMING: Readonly<Record<string, string>> = {
  Node: 'node',
  Volume: 'persistentvolume',
  Claim: 'persistentvolumeclaim',
  StorageClass: 'storageclass',
};

/** A Kubernetes object: first why it is as it is, then what `kubectl describe` would tell first. */
export default function ObjectCard({ id }: { id: string }) {
  const say = useCardSay();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const answer = useObject(id);
  if (answer === undefined) return <p aria-busy="true">{words.looking}</p>;
  if (answer === null) return <p className="hint">{say('inspector.gone')}</p>;
  const { object, facts, conditions, events } = answer;
  const status = facts.find(({ name }) => name === 'Status')?.value ?? '';
  return (
    <article data-entity={id}>
      <CardHead
        glyph={null}
        name={id.replace(/^custom\/[^/]+\//, '').replace(/^\w+/, (kind) => SHORT[kind] ?? kind)}
        sentence={object === null ? words.absent : [object.kind, status].join(' ').trim()}
      />
      {object !== null && <AsText id={id} object={object} words={words} />}
      {WORKLOAD.test(id) && <WhyShort id={id} />}
      {hasDisk(object) && <WhyDisk id={id} />}
      {/^(service|namespace)\//.test(id) && <WhyWaiting id={id} />}
      <Verdict answer={answer} words={words} />
      <Whys id={id} object={object} words={words} />
      {object !== null && <Unmodelled object={object} />}
      {object !== null && <Facts answer={answer} words={words} />}
      {isPod(object) && <Containers pod={object} words={words} />}
      {isPod(object) && <Troubles node={object.spec.nodeName ?? ''} pod={id} />}
      {object?.kind === 'Node' && <Troubles node={object.metadata.name} />}
      {conditions.length > 0 && (
        <section>
          <h3>{words.conditions}</h3>
          <Fields
            isWide
            rows={conditions.map(({ type, status: holds, reason = '', message = '' }) => ({
              name: type,
              // Of the one that all wait for, one wants to know the whole.
              value: [holds, reason, type === 'Ready' && holds !== 'True' ? message : '']
                .join(' ')
                .trim(),
            }))}
          />
        </section>
      )}
      {events.length > 0 && (
        <section>
          <h3>{words.events}</h3>
          <ul className="times">
            {events.map((said) => (
              <Said key={said.name} said={said} />
            ))}
          </ul>
        </section>
      )}
      <Recent entity={id} />
    </article>
  );
}

/** The ways to the object's own text. */
function AsText({ id, object, words }: { id: string; object: KubeObject; words: ObjectTexts }) {
  const { store } = useOrrery();
  const { name, namespace = 'default' } = object.metadata;
  const [first, group, resource] = id.split('/');
  const line = `kubectl edit ${first === 'custom' ? `${resource}.${group}` : first}/${name}${namespace === 'default' ? '' : ` -n ${namespace}`}`;
  return (
    <p className="buttons">
      <button type="button" className="btn" title={line} onClick={() => openEditorFor(store, line)}>
        {words.edit}
      </button>
      <button
        type="button"
        className="btn"
        onClick={() => changeView(store, { manifests: { kind: 'export', id } })}
      >
        YAML
      </button>
    </p>
  );
}

function isPod(object: KubeObject | null): object is Pod {
  return object?.kind === 'Pod' && object.apiVersion === 'v1';
}

function hasDisk(object: KubeObject | null): boolean {
  return isPod(object)
    ? claimsOf(object).length > 0
    : /^(Persistent)?Volume/.test(object?.kind ?? '');
}

/** What an object holds up or endangers, with its own words for it. */
function Verdict({ answer, words }: { answer: ObjectAnswer; words: ObjectTexts }) {
  const [sentence, said] = verdictOn(answer, words.verdicts);
  return (
    sentence !== undefined && (
      <section data-verdict>
        <p>{sentence}</p>
        {said?.message && <code lang="en">{said.message}</code>}
      </section>
    )
  );
}

export function verdictOn(
  { object, conditions, rivals }: ObjectAnswer,
  say: ObjectTexts['verdicts'],
): readonly [sentence?: string, said?: Condition] {
  const when = (type: string, status: string, sentence: string) => {
    const said = conditions.find((one) => one.type === type && one.status === status);
    return said && ([sentence, said] as const);
  };
  switch (object?.kind) {
    case 'Pod':
      return rivals.length > 0 ? [say.twin(rivals.join(', '))] : [];
    case 'PodDisruptionBudget': {
      const { status } = object as PodDisruptionBudget;
      const failed = conditions.find(({ reason }) => reason === 'SyncFailed');
      if (rivals.length > 0) return [say.overlaps(rivals.join(', '))];
      if (failed) return [say.uncounted, failed];
      if (!status?.expectedPods) return [say.empty];
      const { disruptionsAllowed, currentHealthy, desiredHealthy } = status;
      return [`${say.healthy(currentHealthy, desiredHealthy)} ${say.allows(disruptionsAllowed)}`];
    }
    case 'HorizontalPodAutoscaler':
      return (
        when('AbleToScale', 'False', say.idle) ??
        when('ScalingActive', 'False', say.idle) ??
        when('ScalingLimited', 'True', say.limited) ??
        []
      );
    case 'Node': {
      const isOff = (object as Node).spec?.taints?.some(({ key }) => key.endsWith('/shutdown'));
      return (
        when('Ready', 'Unknown', isOff ? say.off : say.silent) ??
        when('Ready', 'False', say.unready) ??
        when('NetworkUnavailable', 'True', say.routeless) ??
        []
      );
    }
    default:
      return [];
  }
}

/** Each of them is there only where it has something to tell. */
function Whys(props: { id: string; object: KubeObject | null; words: ObjectTexts }) {
  const { id, object, words } = props;
  const isStill = useIsStill();
  if (!isStill)
    return (
      <section>
        <p className="hint">{words.pauseForWhy}</p>
      </section>
    );
  const isGoing = object?.metadata.deletionTimestamp !== undefined;
  const node = isPod(object) ? (object.spec.nodeName ?? '') : '';
  return (
    <>
      <Why selection={`ended/${id}`} title={isGoing ? words.whyEnds : words.whyGone} />
      {isPod(object) && (
        <>
          <Why selection={`ready/${id}`} title={words.whyNotReady} />
          <Why selection={id} title={node === '' ? words.whyNoNode : words.whyNode(node)} />
        </>
      )}
      {object !== null && <Why selection={`made/${id}`} title={words.whyThere} />}
    </>
  );
}

/** Where a real cluster would treat it differently. */
function Unmodelled({ object }: { object: KubeObject }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const kube = useOrreryState(({ run }) => run?.input.scenario.cluster.kube ?? null);
  const found = unmodelledOf(object, kube, GAP_TRANSLATIONS[lang]);
  if (found.length === 0) return null;
  return (
    <section data-unmodelled>
      <h3>{texts[lang].unmodelled}</h3>
      {found.map(({ message, remedy }) => (
        <p key={message}>
          {message}
          {lang === 'ko' ? '. ' : '; '}
          {remedy}.
        </p>
      ))}
    </section>
  );
}

/** Its line of `kubectl get`, and whom it belongs together with. */
function Facts({ answer, words }: { answer: ObjectAnswer; words: ObjectTexts }) {
  const { id, object, facts } = answer;
  const objects = useOrreryState(({ instant }) => instant.objects);
  const { ownerReferences = [], namespace = '' } = object?.metadata ?? {};
  const owner = ownerReferences.find(({ controller }) => controller === true);
  const own = [...objects.values()].filter((one) => belongsTo(one, id)).map((one) => one.id);
  const rows = facts
    .filter(({ name, value }) => name !== 'Status' && !NOTHING.includes(value))
    .map((fact) =>
      fact.name in NAMING ? { ...fact, to: `${NAMING[fact.name]}/${fact.value}` } : fact,
    );
  const claims = (isPod(object) ? claimsOf(object) : []).map(({ volume, name, key }) => ({
    name: `Volume ${volume}`,
    value: name,
    to: `persistentvolumeclaim/${key}`,
  }));
  const controlledBy =
    owner === undefined
      ? []
      : [
          {
            name: 'Controlled By',
            value: `${owner.kind}/${owner.name}`,
            to: [owner.kind.toLowerCase(), namespace, owner.name].filter(Boolean).join('/'),
          },
        ];
  return (
    <section>
      <h3>{words.facts}</h3>
      <Fields isWide rows={[...rows, ...claims, ...controlledBy]} />
      {own.length > 0 && <EntityLinks ids={own} />}
    </section>
  );
}

/** Pods of a ReplicaSet, ReplicaSets of a Deployment; of a node its kubelet and its pods. */
function belongsTo(one: ViewObject, id: string): one is PodView | WorkloadView | KubeletView {
  if (one.kind === 'kubelet') return id === `node/${one.name}`;
  if (one.kind === 'workload') return one.owner === id;
  return one.kind === 'pod' && (one.owner === id || id === `node/${one.node}`);
}

function Containers({ pod, words }: { pod: Pod; words: ObjectTexts }) {
  const statuses = pod.status.containerStatuses ?? [];
  return (
    <section>
      <h3>{words.containers}</h3>
      <Fields
        isWide
        rows={pod.spec.containers.map(({ name, image = '' }) => {
          const status = statuses.find((one) => one.name === name);
          return { name, value: [image, ...(status === undefined ? [] : told(status))].join(', ') };
        })}
      />
    </section>
  );
}

/** `Running`, `Waiting ContainerCreating`, `Terminated Error`: as `kubectl describe` has it. */
function told({ state, restartCount }: ContainerStatus): string[] {
  const { waiting, terminated } = state;
  const now =
    waiting !== undefined
      ? `Waiting ${waiting.reason ?? ''}`
      : terminated !== undefined
        ? `Terminated ${terminated.reason ?? ''}, Exit Code ${terminated.exitCode}`
        : 'Running';
  return [now.trim(), ...(restartCount > 0 ? [`Restart Count ${restartCount}`] : [])];
}

/** An Event, verbatim, and the way to what happened. */
function Said({ said }: { said: SaidEvent }) {
  const { store } = useOrrery();
  const { at, event, type, reason, message, count } = said;
  const text = (
    <>
      <b className={type === 'Warning' ? 'no' : ''}>{reason}</b>
      {count > 1 && ` ×${count}`}
      <span className="answer">{message}</span>
    </>
  );
  return (
    <li data-event={event ?? undefined}>
      <time>{printTime(at)}</time>
      {event === null ? (
        <span>{text}</span>
      ) : (
        <button
          type="button"
          className="row"
          lang="en"
          onClick={() => select(store, { kind: 'event', id: event })}
        >
          {text}
        </button>
      )}
    </li>
  );
}
