import { createContext, useContext, useId, useRef, useState } from 'react';
import { nameOf } from '../../components/kubelet/schema';
import { pathText } from '../../scenario/read';
import type { Problem } from '../../scenario/types';
import { useOrreryState } from '../../ui/orrery';
import { useBuilderWords } from './builderTexts';
import { type Change, isRecord, SPELLINGS, valueAt, type Where } from './draftText';

interface Form {
  /** What the text says, right or wrong. */
  readonly written: object;
  readonly problems: readonly Problem[];
  readonly onChange: (...changes: Change[]) => void;
}

const FormContext = createContext<Form>({ written: {}, problems: [], onChange: () => undefined });

const NODES = ['cluster', 'nodes'];
const PRESET = ['cluster', 'etcd', 'preset'];
const CLOUD = ['cluster', 'cloud'];
const SERVERS = ['cluster', 'apiserver', 'replicas'];
/** More rows than these are quicker to change in the text. */
const MOST_ROWS = 30;

/** The fields that most people want to change. An empty one shows its default, and is absent from the text. */
export function ClusterForm({ isLocked, ...form }: Form & { readonly isLocked: boolean }) {
  const words = useBuilderWords();
  const lang = useOrreryState(({ view }) => view.lang);
  const { written } = form;
  const title = ['metadata', 'title'];
  const isLab = valueAt(written, ['cluster', 'lab']) != null;
  return (
    <FormContext value={form}>
      <fieldset className="bd-form" disabled={isLocked} aria-label={words.form}>
        <h2>{words.theRun}</h2>
        <div className="bd-fields">
          <Field
            label={words.title}
            where={isRecord(valueAt(written, title)) ? [...title, lang] : title}
            isWide
          />
          <Field label={words.until} where={['until']} usual="20s" />
          <Field label={words.seed} where={['seed']} as="number" usual="1" />
        </div>
        <h2>{words.etcdAndNetwork}</h2>
        {isLab ? <p className="look">{words.isLab}</p> : <Etcd />}
        {!isLab && <Kubernetes />}
      </fieldset>
    </FormContext>
  );
}

function Etcd() {
  const words = useBuilderWords();
  const { written, onChange } = useContext(FormContext);
  const presets = { 'etcd-3.5': '3.5', 'etcd-3.4': '3.4', paper: words.paper };
  const preset = String(valueAt(written, PRESET) ?? 'etcd-3.5');
  return (
    <div className="bd-fields">
      <Field label={words.members} where={['cluster', 'etcd', 'members']} as="members" usual="3" />
      <label className="bd-field">
        <span>{words.preset}</span>
        <select value={preset} onChange={({ target }) => onChange([PRESET, target.value])}>
          {Object.entries({ [preset]: preset, ...presets })
            .sort()
            .map(([value, text]) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
        </select>
      </label>
      <Field
        label={words.latency}
        where={['cluster', 'network', 'latency']}
        as="latency"
        usual="1ms-5ms"
      />
      <Field label={words.loss} where={['cluster', 'network', 'loss']} as="number" usual="0" />
    </div>
  );
}

function Kubernetes() {
  const words = useBuilderWords();
  const { written, onChange } = useContext(FormContext);
  const nodes = valueAt(written, NODES);
  const turn = useSwitch();
  return (
    <>
      <h2>
        <label className="bd-box">
          <input
            type="checkbox"
            checked={nodes != null}
            onChange={({ target }) =>
              turn(target.checked, [NODES, 3], [SERVERS, CLOUD, ['kubeVersion']])
            }
          />
          Kubernetes
        </label>
      </h2>
      {nodes != null && (
        <>
          <div className="bd-fields">
            <Field label={words.kubeVersion} where={['kubeVersion']} usual="1.34.9" />
            <Field label={words.apiservers} where={SERVERS} as="number" usual="1" />
            {!Array.isArray(nodes) && (
              <Field label={words.nodes} where={NODES} as="number" isKept />
            )}
            <label className="bd-box beside">
              <input
                type="checkbox"
                checked={valueAt(written, CLOUD) != null}
                onChange={({ target }) => turn(target.checked, [CLOUD, {}], [])}
              />
              {words.cloud}
            </label>
          </div>
          <Nodes nodes={nodes} onChange={onChange} />
        </>
      )}
    </>
  );
}

/** Off takes a field out, with those that mean nothing without it; on again brings back what they said. */
function useSwitch() {
  const { written, onChange } = useContext(FormContext);
  const taken = useRef(new Map<Where, Change[]>());
  return (isOn: boolean, first: Change, others: readonly Where[]) => {
    const [own] = first;
    if (isOn) return onChange(...(taken.current.get(own) ?? [first]));
    const all = [own, ...others];
    taken.current.set(
      own,
      all.map((where) => [where, valueAt(written, where)]),
    );
    onChange(...all.map((where): Change => [where, undefined]));
  };
}

const COLUMNS = [
  { key: 'name', as: 'text', usual: '' },
  { key: 'cpu', as: 'number', usual: '4' },
  { key: 'memory', as: 'text', usual: '8Gi' },
  { key: 'zone', as: 'text', usual: '' },
  { key: 'labels', as: 'labels', usual: '' },
  { key: 'taints', as: 'taints', usual: '' },
] as const;

function Nodes({ nodes, onChange }: { readonly nodes: unknown } & Pick<Form, 'onChange'>) {
  const words = useBuilderWords();
  const { problems } = useContext(FormContext);
  const add = useRef<HTMLButtonElement>(null);
  const isCounted = !Array.isArray(nodes);
  const rows: readonly unknown[] = isCounted
    ? Array.from({ length: Math.min(Number(nodes) || 0, 1_000) }, (_, i) => ({ name: nameOf(i) }))
    : nodes;
  const names = rows.map((row) => String(valueAt(row, ['name']) ?? ''));
  // `nodes: 3` is written out as soon as one of them differs.
  const change = (...changes: Change[]) =>
    onChange(...(isCounted ? [[NODES, rows] as const] : []), ...changes);

  function addOne(): void {
    if (isCounted || rows.length === 0) {
      onChange([NODES, rows.length + 1]);
      return;
    }
    let free = 0;
    while (names.includes(nameOf(free))) free += 1;
    const [cpu, memory] = ['cpu', 'memory'].map((key) => valueAt(rows.at(-1), [key]));
    onChange([[...NODES, rows.length], { name: nameOf(free), cpu, memory }]);
  }

  return (
    <FormContext value={{ written: { cluster: { nodes: rows } }, problems, onChange: change }}>
      <ul className="bd-nodes" aria-label={words.nodes}>
        {names.slice(0, MOST_ROWS).map((name, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: its name changes while it is typed
          <li key={i}>
            {COLUMNS.map(({ key, ...column }) => (
              <Field
                key={key}
                label={words[key]}
                of={i + 1}
                where={[...NODES, i, key]}
                isKept={key === 'name'}
                {...column}
              />
            ))}
            <button
              type="button"
              className="quiet"
              aria-label={words.removeNode(name)}
              onClick={() => {
                change([[...NODES, i], undefined]);
                if (i === rows.length - 1) add.current?.focus();
              }}
            >
              <span aria-hidden="true">✕</span>
            </button>
          </li>
        ))}
      </ul>
      <p className="bd-add">
        <button ref={add} type="button" className="btn" onClick={addOne}>
          {words.addNode}
        </button>
        {rows.length > MOST_ROWS && (
          <span className="look">
            {words.moreNodes(rows.length - MOST_ROWS)}: {words.inText}
          </span>
        )}
      </p>
    </FormContext>
  );
}

interface FieldProps {
  readonly label: string;
  /** The number of the node that it belongs to. */
  readonly of?: number;
  readonly where: Where;
  readonly as?: keyof typeof SPELLINGS;
  readonly usual?: string;
  readonly isWide?: boolean;
  /** It has no default: left empty, it says again what it said. */
  readonly isKept?: boolean;
}

const EXAMPLES: Readonly<Record<string, string>> = {
  labels: 'disk=ssd, tier=web',
  taints: 'gpu=true:NoSchedule',
  latency: '1ms-5ms',
};

function Field({ label, of, where, as = 'text', usual, isWide, isKept }: FieldProps) {
  const words = useBuilderWords();
  const { written, problems, onChange } = useContext(FormContext);
  const id = useId();
  const { show, read } = SPELLINGS[as];
  const value = valueAt(written, where);
  const shown = value == null ? '' : show(value);
  // `0.` and `disk=ssd,` are on their way somewhere: the text's own spelling would take the last sign away.
  const [typed, setTyped] = useState<{ text: string; isLeft: boolean; over: unknown } | null>(null);
  const own = typed !== null && (!typed.isLeft || typed.over === shown) ? typed : null;
  const isUnread = own !== null && own.text.trim() !== '' && read(own.text.trim()) === null;
  const path = pathText(where);
  const problem = problems.find(
    (one) => one.path === path || (as !== 'number' && /^[.[]/.test(one.path.replace(path, ''))),
  );
  const remedy = isUnread ? words.write(EXAMPLES[as] ?? '') : problem?.remedy;

  function onType(text: string): void {
    setTyped({ text, isLeft: false, over: shown });
    // An empty field is mostly about to be filled again: its line stays where it is until it is left.
    const next = text.trim() === '' ? null : read(text.trim());
    if (next !== null) onChange([where, next]);
  }
  function onLeave(): void {
    if (own?.text.trim() === '' && value !== undefined && !isKept) onChange([where, undefined]);
    setTyped(isUnread ? { ...own, isLeft: true, over: shown } : null);
  }

  return (
    <>
      <label className={`bd-field${isWide ? ' wide' : ''}`}>
        <span>{label}</span>
        <input
          type="text"
          className={isWide ? undefined : 'mono'}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          aria-label={of === undefined ? undefined : `${label} ${of}`}
          aria-invalid={remedy !== undefined}
          aria-describedby={remedy === undefined ? undefined : id}
          title={EXAMPLES[as]}
          disabled={shown === null}
          placeholder={shown === null ? words.inText : usual}
          value={own?.text ?? shown ?? ''}
          onChange={({ target }) => onType(target.value)}
          onBlur={onLeave}
          onKeyDown={({ key }) => key === 'Enter' && onLeave()}
        />
      </label>
      {remedy !== undefined && (
        <p id={id} className="bd-remedy">
          {label}: <span lang={isUnread ? undefined : 'en'}>{remedy}</span>
        </p>
      )}
    </>
  );
}
