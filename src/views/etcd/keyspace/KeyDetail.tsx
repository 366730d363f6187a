/** Detail pane of the etcd browser for one key. */

import './store.css';
import { memo, useState } from 'react';
import { TableHead } from '../../../components/TableHead';
import { useAsync } from '../../../hooks/useAsync';
import type { KeyHistoryView, KeyView } from '../../../sim/cluster/inspection/etcd/storeViews';
import {
  decodeAsText,
  formatLeaseId,
  formatThousands,
  formatValuePreview,
  toHexRows,
} from './formatStore';
import type { StoreTexts } from './storeTexts';

/** Converts an object to YAML. The panel's parent supplies it. */
export type ToYaml = (value: object) => Promise<string>;

export type QueryKey = (query: {
  readonly member: string;
  readonly revision: number;
  readonly key: string;
}) => Promise<KeyHistoryView | null>;

interface KeyDetailProps {
  readonly name: string;
  readonly member: string;
  readonly revision: number;
  /** Changes whenever the query's result may change. */
  readonly cacheKey: string;
  readonly queryKey: QueryKey;
  readonly toYaml: ToYaml;
  readonly onRevision: (revision: number) => void;
  readonly texts: StoreTexts;
}

/** Shows one key at a revision: its value, its metadata and all retained versions. */
export const KeyDetail = memo(function KeyDetail(props: KeyDetailProps) {
  const { name, member, revision, cacheKey, queryKey, toYaml, onRevision, texts } = props;
  const history = useKeyHistory({ name, member, revision, cacheKey, queryKey });
  return (
    <div className="etcd-key" data-key={name}>
      <h4 translate="no">{name}</h4>
      {history?.current == null ? (
        <p className="hint-text">{history == null ? texts.loading : texts.keyMissing}</p>
      ) : (
        <>
          <KeyMetadata kv={history.current} />
          <KeyValueViewer key={name} kv={history.current} toYaml={toYaml} texts={texts} />
        </>
      )}
      {history != null && history.versions.length > 0 && (
        <VersionTable
          versions={history.versions}
          shownRevision={history.current?.mod ?? revision}
          onRevision={onRevision}
          texts={texts}
        />
      )}
    </div>
  );
});

/**
 * Queries the key's full value. The previous result for the same key stays until the next one
 * arrives.
 */
function useKeyHistory(
  params: Omit<KeyDetailProps, 'toYaml' | 'onRevision' | 'texts'>,
): KeyHistoryView | null {
  const { name, member, revision, cacheKey, queryKey } = params;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the response depends on the cursor.
  const { data } = useAsync(
    async () => ({ name, history: await queryKey({ member, revision, key: name }) }),
    [name, member, revision, cacheKey, queryKey],
    { keepsPrevious: true },
  );
  return data?.name === name ? data.history : null;
}

type ValueFormat = 'text' | 'yaml' | 'hex';

/** Shows a value as text, as YAML if it is a JSON object, or as a hex dump. */
function KeyValueViewer({
  kv,
  toYaml,
  texts,
}: {
  kv: NonNullable<KeyHistoryView['current']>;
  toYaml: ToYaml;
  texts: StoreTexts;
}) {
  const text = decodeAsText(kv.value);
  const yaml = useYaml(kv.isWhole ? text : null, toYaml);
  const [pickedFormat, setPickedFormat] = useState<ValueFormat | null>(null);
  const formats: readonly ValueFormat[] = [
    ...(text === null ? [] : (['text'] as const)),
    ...(yaml === null ? [] : (['yaml'] as const)),
    'hex',
  ];
  const preferred = pickedFormat ?? (yaml === null ? 'text' : 'yaml');
  const format = formats.includes(preferred) ? preferred : (formats[0] ?? 'hex');
  const shownBytes = formatThousands(kv.value.length);
  const size = formatThousands(kv.size);
  return (
    <div className="etcd-value" data-form={format}>
      <div className="etcd-forms">
        {formats.length > 1 &&
          formats.map((option) => (
            <button
              key={option}
              type="button"
              aria-pressed={option === format}
              onClick={() => setPickedFormat(option)}
            >
              {texts.formats[option]}
            </button>
          ))}
        <span className="hint-text">
          {kv.isWhole ? texts.bytes(size) : texts.truncatedBytes(shownBytes, size)}
        </span>
      </div>
      {kv.size === 0 ? (
        <p className="hint-text">{texts.emptyValue}</p>
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable area must be reachable by keyboard
        <section tabIndex={0} aria-label={texts.value}>
          <pre>
            {format === 'hex' ? <HexDump value={kv.value} /> : format === 'yaml' ? yaml : text}
          </pre>
        </section>
      )}
    </div>
  );
}

function HexDump({ value }: { value: string }) {
  return toHexRows(value, 8).map(({ offset, bytes, text }) => (
    <span key={offset} className="hex">
      <span>{offset}</span> {bytes.padEnd(23)} |{text}|{'\n'}
    </span>
  ));
}

/** Converts a JSON object to YAML. Returns null if the text is not one. */
function useYaml(text: string | null, toYaml: ToYaml): string | null {
  const value = text === null ? null : getCachedJsonObject(text);
  return useAsync(() => value && toYaml(value), [value, toYaml]).data ?? null;
}

const parseCache = new Map<string, object | null>();
/** Parsed values are cached because they are needed on every render. */
const MAX_CACHED_VALUES = 16;

function getCachedJsonObject(text: string): object | null {
  const cached = parseCache.get(text);
  if (cached !== undefined) return cached;
  const value = parseJsonObject(text);
  if (parseCache.size >= MAX_CACHED_VALUES) parseCache.clear();
  parseCache.set(text, value);
  return value;
}

function parseJsonObject(text: string): object | null {
  if (!/^\s*[[{]/.test(text)) return null;
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' ? value : null;
  } catch {
    return null;
  }
}

/** Shows a key's metadata with the field names of `etcdctl get -w json`. */
function KeyMetadata({ kv }: { kv: KeyView }) {
  const fields: readonly (readonly [string, string])[] = [
    ['create_revision', formatThousands(kv.create)],
    ['mod_revision', formatThousands(kv.mod)],
    ['version', formatThousands(kv.version)],
    ['lease', formatLeaseId(kv.lease)],
  ];
  return (
    <dl>
      {fields.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd translate="no" data-fact={name}>
            {value}
          </dd>
        </div>
      ))}
    </dl>
  );
}

interface VersionTableProps {
  readonly versions: readonly KeyView[];
  /** Revision of the version shown above the table. */
  readonly shownRevision: number;
  readonly onRevision: (revision: number) => void;
  readonly texts: StoreTexts;
}

function VersionTable({ versions, shownRevision, onRevision, texts }: VersionTableProps) {
  return (
    <div className="etcd-scroll">
      <table className="data-table etcd-table etcd-versions">
        <caption>{texts.versions}</caption>
        <TableHead columns={texts.columns.version} />
        <tbody>
          {versions.map(({ mod, version, value }) => (
            <VersionRow
              key={mod}
              mod={mod}
              version={version}
              value={value}
              isShown={mod === shownRevision}
              onRevision={onRevision}
              texts={texts}
            />
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Memoized because versions never change: of hundreds of rows, only the newest renders. */
const VersionRow = memo(function VersionRow({
  mod,
  version,
  value,
  isShown,
  onRevision,
  texts,
}: Pick<KeyView, 'mod' | 'version' | 'value'> &
  Pick<VersionTableProps, 'onRevision' | 'texts'> & { readonly isShown: boolean }) {
  return (
    <tr aria-current={isShown ? 'true' : undefined}>
      <th scope="row">
        <button type="button" onClick={() => onRevision(mod)}>
          {formatThousands(mod)}
        </button>
      </th>
      <td>{version === 0 ? '–' : version}</td>
      <td className="mono">{version === 0 ? texts.delete : formatValuePreview(value)}</td>
    </tr>
  );
});
