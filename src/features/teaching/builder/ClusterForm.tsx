/** The builder's form for the most common cluster settings, which edits the draft's YAML. */

import { createContext, useContext, useId, useRef, useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { Select } from '../../../components/Select';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { Problem } from '../../../scenario/format/types';
import { formatPath } from '../../../scenario/read/readDocument';
import { isJsonObject } from '../../../sim/base/kernel/json';
import { formatReleaseVersion, NEWEST_VERSION } from '../../../sim/kube/api/release';
import { getDefaultNodeName } from '../../../sim/nodes/kubelet/schema';
import { useBuilderTexts } from './builderTexts';
import { type DraftChange, FIELD_FORMATS, getValueAtPath, type KeyPath } from './draftText';

interface FormState {
  /** The parsed YAML of the draft, which may be an invalid scenario. */
  readonly draftDocument: object;
  readonly problems: readonly Problem[];
  readonly onChange: (...changes: DraftChange[]) => void;
}

const FormContext = createContext<FormState>({
  draftDocument: {},
  problems: [],
  onChange: () => undefined,
});

const NODES_PATH = ['cluster', 'nodes'];
const PRESET_PATH = ['cluster', 'etcd', 'preset'];
const CLOUD_PATH = ['cluster', 'cloud'];
const API_SERVERS_PATH = ['cluster', 'apiserver', 'replicas'];
/** Beyond this many nodes, editing the text is quicker. */
const MAX_NODE_ROWS = 30;

/** An empty field shows its default and is omitted from the text. */
export function ClusterForm({ isLocked, ...form }: FormState & { readonly isLocked: boolean }) {
  const labels = useBuilderTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const { draftDocument } = form;
  const titlePath = ['metadata', 'title'];
  const isLab = getValueAtPath(draftDocument, ['cluster', 'lab']) != null;
  return (
    <FormContext value={form}>
      <fieldset className="bd-form" disabled={isLocked} aria-label={labels.form}>
        <h2>{labels.runSection}</h2>
        <div className="bd-fields">
          <Field
            label={labels.title}
            keyPath={
              isJsonObject(getValueAtPath(draftDocument, titlePath))
                ? [...titlePath, lang]
                : titlePath
            }
            isWide
          />
          <Field label={labels.duration} keyPath={['until']} placeholder="20s" />
          <Field label={labels.seed} keyPath={['seed']} formatName="number" placeholder="1" />
        </div>
        <h2>{labels.etcdAndNetwork}</h2>
        {isLab ? <p className="hint-text">{labels.labNotice}</p> : <EtcdFields />}
        {!isLab && <KubernetesFields />}
      </fieldset>
    </FormContext>
  );
}

function EtcdFields() {
  const labels = useBuilderTexts();
  const { draftDocument, onChange } = useContext(FormContext);
  const presets = {
    '': labels.defaultPreset,
    'etcd-3.6': '3.6',
    'etcd-3.5.30': '3.5.30',
    'etcd-3.5': '3.5',
    'etcd-3.4': '3.4',
    paper: labels.raftPaperPreset,
  };
  const preset = String(getValueAtPath(draftDocument, PRESET_PATH) ?? '');
  return (
    <div className="bd-fields">
      <Field
        label={labels.members}
        keyPath={['cluster', 'etcd', 'members']}
        formatName="members"
        placeholder="3"
      />
      <label className="bd-field">
        <span>{labels.preset}</span>
        <Select
          value={preset}
          options={Object.entries({ [preset]: preset, ...presets }).sort()}
          onChange={(chosen) => onChange([PRESET_PATH, chosen || undefined])}
        />
      </label>
      <Field
        label={labels.latency}
        keyPath={['cluster', 'network', 'latency']}
        formatName="latency"
        placeholder="1ms-5ms"
      />
      <Field
        label={labels.loss}
        keyPath={['cluster', 'network', 'loss']}
        formatName="number"
        placeholder="0"
      />
    </div>
  );
}

function KubernetesFields() {
  const labels = useBuilderTexts();
  const { draftDocument, onChange } = useContext(FormContext);
  const nodes = getValueAtPath(draftDocument, NODES_PATH);
  const toggle = useSectionToggle();
  return (
    <>
      <h2>
        <Checkbox
          className="bd-checkbox"
          checked={nodes != null}
          onChange={(isChecked) =>
            toggle(
              isChecked,
              [
                [NODES_PATH, 3],
                [['kubeVersion'], formatReleaseVersion(NEWEST_VERSION).slice(1)],
              ],
              [API_SERVERS_PATH, CLOUD_PATH, ['kubeVersion']],
            )
          }
        >
          Kubernetes
        </Checkbox>
      </h2>
      {nodes != null && (
        <>
          <div className="bd-fields">
            <Field label={labels.kubeVersion} keyPath={['kubeVersion']} placeholder="1.34.9" />
            <Field
              label={labels.apiservers}
              keyPath={API_SERVERS_PATH}
              formatName="number"
              placeholder="1"
            />
            {!Array.isArray(nodes) && (
              <Field label={labels.nodes} keyPath={NODES_PATH} formatName="number" isRequired />
            )}
            <Checkbox
              className="bd-checkbox beside"
              checked={getValueAtPath(draftDocument, CLOUD_PATH) != null}
              onChange={(isChecked) => toggle(isChecked, [[CLOUD_PATH, {}]], [])}
            >
              {labels.cloud}
            </Checkbox>
          </div>
          <NodeRows nodes={nodes} onChange={onChange} />
        </>
      )}
    </>
  );
}

/**
 * Switching off removes a field and the fields that depend on it; switching on again restores their
 * values.
 */
function useSectionToggle() {
  const { draftDocument, onChange } = useContext(FormContext);
  const removedValues = useRef(new Map<KeyPath, DraftChange[]>());
  return (
    isOn: boolean,
    initialChanges: readonly [DraftChange, ...DraftChange[]],
    dependentPaths: readonly KeyPath[],
  ) => {
    const [[sectionPath]] = initialChanges;
    if (isOn) return onChange(...(removedValues.current.get(sectionPath) ?? initialChanges));
    const paths = [sectionPath, ...dependentPaths];
    removedValues.current.set(
      sectionPath,
      paths.map((fieldPath) => [fieldPath, getValueAtPath(draftDocument, fieldPath)]),
    );
    onChange(...paths.map((fieldPath): DraftChange => [fieldPath, undefined]));
  };
}

const COLUMNS = [
  { key: 'name', formatName: 'text', placeholder: '' },
  { key: 'cpu', formatName: 'number', placeholder: '4' },
  { key: 'memory', formatName: 'text', placeholder: '8Gi' },
  { key: 'zone', formatName: 'text', placeholder: '' },
  { key: 'labels', formatName: 'labels', placeholder: '' },
  { key: 'taints', formatName: 'taints', placeholder: '' },
] as const;

function NodeRows({ nodes, onChange }: { readonly nodes: unknown } & Pick<FormState, 'onChange'>) {
  const labels = useBuilderTexts();
  const { problems } = useContext(FormContext);
  const addButton = useRef<HTMLButtonElement>(null);
  const isCount = !Array.isArray(nodes);
  const rows: readonly unknown[] = isCount
    ? Array.from({ length: Math.min(Number(nodes) || 0, 1_000) }, (_, i) => ({
        name: getDefaultNodeName(i),
      }))
    : nodes;
  const names = rows.map((row) => String(getValueAtPath(row, ['name']) ?? ''));
  // `nodes: 3` is expanded to a list as soon as one node is edited.
  const change = (...changes: DraftChange[]) =>
    onChange(...(isCount ? [[NODES_PATH, rows] as const] : []), ...changes);

  function addNode(): void {
    if (isCount || rows.length === 0) {
      onChange([NODES_PATH, rows.length + 1]);
      return;
    }
    let freeIndex = 0;
    while (names.includes(getDefaultNodeName(freeIndex))) freeIndex += 1;
    const [cpu, memory] = ['cpu', 'memory'].map((key) => getValueAtPath(rows.at(-1), [key]));
    onChange([[...NODES_PATH, rows.length], { name: getDefaultNodeName(freeIndex), cpu, memory }]);
  }

  return (
    <FormContext
      value={{ draftDocument: { cluster: { nodes: rows } }, problems, onChange: change }}
    >
      <ul className="bd-nodes" aria-label={labels.nodes}>
        {names.slice(0, MAX_NODE_ROWS).map((name, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: its name changes while it is typed
          <li key={i}>
            {COLUMNS.map(({ key, ...column }) => (
              <Field
                key={key}
                label={labels[key]}
                nodeNumber={i + 1}
                keyPath={[...NODES_PATH, i, key]}
                isRequired={key === 'name'}
                {...column}
              />
            ))}
            <button
              type="button"
              className="quiet"
              aria-label={labels.removeNode(name)}
              onClick={() => {
                change([[...NODES_PATH, i], undefined]);
                if (i === rows.length - 1) addButton.current?.focus();
              }}
            >
              <span aria-hidden="true">✕</span>
            </button>
          </li>
        ))}
      </ul>
      <p className="bd-add">
        <button ref={addButton} type="button" className="btn" onClick={addNode}>
          {labels.addNode}
        </button>
        {rows.length > MAX_NODE_ROWS && (
          <span className="hint-text">
            {labels.moreNodes(rows.length - MAX_NODE_ROWS)}: {labels.seeYaml}
          </span>
        )}
      </p>
    </FormContext>
  );
}

interface FieldProps {
  readonly label: string;
  /** The number of the node that the field belongs to. */
  readonly nodeNumber?: number;
  readonly keyPath: KeyPath;
  readonly formatName?: keyof typeof FIELD_FORMATS;
  readonly placeholder?: string;
  readonly isWide?: boolean;
  /** The field has no default, so leaving it empty restores its previous value. */
  readonly isRequired?: boolean;
}

const EXAMPLES: Readonly<Record<string, string>> = {
  labels: 'disk=ssd, tier=web',
  taints: 'gpu=true:NoSchedule',
  latency: '1ms-5ms',
};

function Field({
  label,
  nodeNumber,
  keyPath,
  formatName = 'text',
  placeholder,
  isWide,
  isRequired,
}: FieldProps) {
  const labels = useBuilderTexts();
  const { draftDocument, problems, onChange } = useContext(FormContext);
  const id = useId();
  const { format, parse } = FIELD_FORMATS[formatName];
  const value = getValueAtPath(draftDocument, keyPath);
  const displayValue = value == null ? '' : format(value);
  // Keep the raw input while typing: reformatting partial input such as `0.` or `disk=ssd,` would
  // drop its last character.
  const [pendingInput, setPendingInput] = useState<{
    text: string;
    isLeft: boolean;
    over: unknown;
  } | null>(null);
  const activeInput =
    pendingInput !== null && (!pendingInput.isLeft || pendingInput.over === displayValue)
      ? pendingInput
      : null;
  const isUnparsable =
    activeInput !== null &&
    activeInput.text.trim() !== '' &&
    parse(activeInput.text.trim()) === null;
  const path = formatPath(keyPath);
  const problem = problems.find(
    (candidate) =>
      candidate.path === path ||
      (formatName !== 'number' && /^[.[]/.test(candidate.path.replace(path, ''))),
  );
  const fix = isUnparsable ? labels.formatHint(EXAMPLES[formatName] ?? '') : problem?.fix;

  function onType(text: string): void {
    setPendingInput({ text, isLeft: false, over: displayValue });
    // An emptied field is usually about to be refilled, so its YAML line is removed only on blur.
    const next = text.trim() === '' ? null : parse(text.trim());
    if (next !== null) onChange([keyPath, next]);
  }
  function commitInput(): void {
    if (activeInput?.text.trim() === '' && value !== undefined && !isRequired)
      onChange([keyPath, undefined]);
    setPendingInput(isUnparsable ? { ...activeInput, isLeft: true, over: displayValue } : null);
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
          aria-label={nodeNumber === undefined ? undefined : `${label} ${nodeNumber}`}
          aria-invalid={fix !== undefined}
          aria-describedby={fix === undefined ? undefined : id}
          title={EXAMPLES[formatName]}
          disabled={displayValue === null}
          placeholder={displayValue === null ? labels.seeYaml : placeholder}
          value={activeInput?.text ?? displayValue ?? ''}
          onChange={({ target }) => onType(target.value)}
          onBlur={commitInput}
          onKeyDown={({ key }) => key === 'Enter' && commitInput()}
        />
      </label>
      {fix !== undefined && (
        <p id={id} className="bd-fix">
          {label}: <span lang={isUnparsable ? undefined : 'en'}>{fix}</span>
        </p>
      )}
    </>
  );
}
