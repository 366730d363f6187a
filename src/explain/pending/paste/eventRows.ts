/** Splits pasted terminal output into rows: events, pod statuses, log lines and bare messages. */

import { cleanProse, isPromptOrFence } from '../../../sim/base/text/cleanup';
import { parseTime } from '../../../sim/kube/api/time';
import { unescapePastedText } from '../failedMessage';
import { type EventRow, type ObjectName, type RowBase, toObjectName, UNNAMED } from './eventRow';
import { isLogLine, parseLogLine } from './logLines';

export interface TextSegment {
  /** Number of the segment's first line. */
  readonly line: number;
  readonly text: string;
}

const AGE = '(?:(?:\\d{1,5}(?:ms|[smhdy])){1,3}|<unknown>|<invalid>)';
const AGE_TOKEN = new RegExp(`(?<![\\w./-])${AGE}(?![\\w./-])`, 'g');
const TIMESTAMP = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)?/g;
/** These reasons mark a row even if its Type column was not copied. */
const BARE_REASONS =
  '[Ff]ailedScheduling|NotTriggerScaleUp|TriggeredScaleUp|FailedScaleUp|FailedMount|FailedAttachVolume|FailedCreatePodSandBox|ProvisioningFailed';
const TYPE_AND_REASON = new RegExp(
  `(?:^| )(?:(Normal|Warning) +([A-Z][A-Za-z]{2,60})|\\[(Normal|Warning)\\]|(${BARE_REASONS})):?(?= |$)`,
);
const AGE_COLUMN = new RegExp(
  `^ *(${AGE}(?: +\\(x\\d+ over ${AGE}\\))?|${TIMESTAMP.source})(?= |$)`,
);
const OBJECT_COLUMN = /^ *([A-Za-z]+)\/([a-z\d][\w.:-]*)(?: +spec\.\w+\{[^}]*\})?(?= |$)/;
/** `kubelet, node-1` and `{kubelet node-1}` name the host too. */
const SOURCE_COLUMN =
  /^ *(?:\{([\w./-]+) [\w.-]*\}|([a-z][\w./-]*)(?:, [\w.-]+)?(?= {2})|([\w./-]*(?:-scheduler|-controller|-autoscaler)|kubelet|karpenter|volcano|yunikorn)(?:, [\w.-]+)?(?= |$))/;
/** From 1.35, `kubectl describe` puts the container before the message. */
const CONTAINER_PREFIX = /^ *spec\.\w+\{[^}]*\}: /;
/** `-o wide` prints FIRST SEEN, COUNT and NAME after the message. */
const WIDE_COLUMNS = new RegExp(` ${AGE} +\\d+ +(\\S+\\.[\\da-f]{16})$`);
/** A page that drops line breaks leaves a whole table on one line. */
const JOINED_ROW = new RegExp(`(?<=\\S) (?=(?:Normal|Warning) +[A-Z]\\w+ +${AGE} )`);
const POD_STATUS_ROW =
  /^(?:([a-z\d][\w-]*) +)?(?:pod\/)?([a-z\d][\w.-]*) +\d+\/\d+ +([A-Z][\w:/]+) +\d+(?: |$)/;
const NODE_COLUMN = new RegExp(` ${AGE} +(?:<none>|[\\da-f.:]{3,45}) +([a-z\\d][\\w.-]*)`);
const TABLE_HEADER =
  /^(?:NAMESPACE +)?(?:LAST ?SEEN|FIRST ?SEEN|NAME +[A-Z]{3})|^(?:Type +Reason|FirstSeen +LastSeen|Reason +Message)/;
export const DESCRIBED_BY_COMMAND =
  /describe +(?:-n \S+ +)?(pods?|po|pvc|nodes?)[ /]+([a-z\d][\w.-]*)/;
const MESSAGE_KEY = /^(?:- )?"?(?:[Mm]essage|note)"?: *(?:[>|]-?$)?/;
/** The first field after `Name:` that only one kind's description has. */
const KIND_BY_FIELD: Readonly<Record<string, string>> = {
  Node: 'pod',
  Roles: 'node',
  Role: 'node',
  Selector: 'workload',
  StorageClass: 'persistentvolumeclaim',
};

const COMMENTED_OUTPUT =
  /^ {0,8}(#|\/\/)( {0,8})(?:Events:|Name: |NAME(?:SPACE)? |LAST SEEN|(?:Warning|Normal) +[A-Z]|0\/\d+ nodes)/m;

/** Restores output that was commented out in notes. Joined lines have marks in their middle too. */
export function uncommentOutput(text: string): string {
  const [, mark, indent = ''] = COMMENTED_OUTPUT.exec(text) ?? [];
  // Beside a manifest, a comment is only a comment.
  if (mark === undefined || /^[ -]{0,8}"?kind"?:/m.test(text)) return text;
  return cleanProse(text).replace(
    new RegExp(`^ {0,8}${mark}(?! ?(?:kubectl|k|oc) ) {0,${indent.length}}(.*)`, 'gm'),
    (_, line: string) => line.replace(new RegExp(` ${mark} ?`, 'g'), ' '),
  );
}

export function splitRows(segments: readonly TextSegment[]): EventRow[] {
  const rows: EventRow[] = [];
  /** The object that rows without an object column are about. */
  let described: ObjectName = UNNAMED;
  let isInFields = false;
  let hasEvents = false;
  let batch = 0;
  let isOpen = false;
  const lines = segments.flatMap(splitLines);
  for (const [i, { line, text }] of lines.entries()) {
    const field = /^([A-Z][\w -]{0,40}): *(.*)/.exec(text);
    const [, key = '', value = ''] = field ?? [];
    const base = {
      ...described,
      line,
      batch,
      type: '',
      reason: '',
      source: '',
      age: '',
      time: null,
    };
    const row = parseLogLine(text, base) ?? parseEventRow(text, base) ?? parseStatusRow(text, base);
    const wasOpen: boolean = isOpen;
    isOpen = row !== null && row.format !== 'status';
    if (row !== null) rows.push(row);
    else if (key === 'Name' && isDescriptionStart(lines[i + 1]?.text ?? '')) {
      [described, batch] = [toObjectName('object', '', value), line];
      [isInFields, hasEvents] = [true, false];
    } else if (key === 'Events') {
      if (hasEvents) described = UNNAMED;
      // A shortened description may lack the field that gives its kind away.
      if (described.kind === 'object') described = { ...described, kind: 'pod' };
      [isInFields, hasEvents, batch] = [false, true, line];
    } else if (!text.startsWith('```') && isPromptOrFence(text)) {
      const [, kind, name = ''] = DESCRIBED_BY_COMMAND.exec(text) ?? [];
      described = kind === undefined ? UNNAMED : toObjectName(kind, '', name);
      [isInFields, hasEvents, batch] = [false, false, line];
    } else if (TABLE_HEADER.test(text)) batch = line;
    else if (isInFields && !/nodes are (?:un)?available|didn't trigger/.test(text)) {
      if (key === 'Namespace' && !described.namespace)
        described = { ...described, namespace: value };
      const kind = key === 'Kind' ? value : Object.hasOwn(KIND_BY_FIELD, key) && KIND_BY_FIELD[key];
      if (kind && described.kind === 'object')
        described = { ...described, kind: kind.toLowerCase() };
    } else if (!/^(?:[-─= ]*|`{3}\w*)$/.test(text)) {
      const last = wasOpen && !MESSAGE_KEY.test(text) ? rows.pop() : undefined;
      const message = last ? `${last.message}\n${text}` : text.replace(MESSAGE_KEY, '');
      rows.push({ ...(last ?? { ...base, format: 'text' }), message });
      isOpen = true;
    }
  }
  return rows;
}

/** Tells the `Name:` of a described object from that of a volume inside it. */
export function isDescriptionStart(nextLine: string): boolean {
  return /^\s*(?:Namespace|Roles?|Labels|Node|Priority):/.test(nextLine);
}

function splitLines({ line: first, text }: TextSegment) {
  // YAML continues a double-quoted string with a backslash. The joined line keeps its number.
  let joinedCount = 0;
  return cleanProse(text)
    .replace(/\\\n *\\?/g, '\0')
    .split('\n')
    .flatMap((raw, i) => {
      const line = first + i + joinedCount;
      const parts = raw.split('\0');
      joinedCount += parts.length - 1;
      if (isLogLine(raw)) return { line, text: parts.join('').trim() };
      return unescapePastedText(parts.join('').replaceAll('\t', '  '))
        .split('\n')
        .flatMap((part) =>
          part
            .replace(/ {3,}/g, '  ')
            .replace(/^`(?!`)/, '')
            .split(JOINED_ROW),
        )
        .map((part) => ({ line, text: part }));
    });
}

/** Reads a row of `kubectl describe`, `kubectl get events` or `kubectl events`, of any release. */
function parseEventRow(text: string, base: RowBase): EventRow | null {
  const anchor = TYPE_AND_REASON.exec(text.slice(0, 400));
  if (anchor === null) return null;
  const before = text.slice(0, anchor.index);
  if (/nodes are|(?:^|[ "])[Rr]eason"?:$/.test(before.trimEnd())) return null;
  let rest = text.slice(anchor.index + anchor[0].length);
  const take = (pattern: RegExp) => {
    const match = pattern.exec(rest);
    rest = rest.slice(match?.[0].length ?? 0);
    return match?.slice(1).filter(Boolean) ?? [];
  };
  const [ageColumn = ''] = take(AGE_COLUMN);
  // A source such as gke.io/optimize-utilization-scheduler has a period, so it is never an object.
  const [kind, name] = take(OBJECT_COLUMN);
  const [source = ''] = take(SOURCE_COLUMN);
  take(CONTAINER_PREFIX);
  // Before 1.12, the name and the kind were two columns before the type.
  const [, oldName, oldKind] =
    / ([a-z\d][\w.-]*) +([A-Z][a-z]\w+)(?: +spec\S+)? *$/.exec(before) ?? [];
  const [, namespace = ''] = new RegExp(`^([a-z][\\w-]*) +${AGE} `).exec(`${before} `) ?? [];
  const [, prefixKind, prefixName] = /(?:^| )([Pp]od)\/([a-z\d][\w.-]*)/.exec(before) ?? [];
  const objectKind = kind ?? oldKind ?? prefixKind;
  const objectName = name ?? oldName?.replace(/\.[\da-f]{16}$/, '') ?? prefixName ?? '';
  return {
    ...base,
    ...(objectKind !== undefined && toObjectName(objectKind, namespace, objectName)),
    ...readLastSeen(ageColumn || before),
    format: 'event',
    type: anchor[1] ?? anchor[3] ?? '',
    reason: anchor[2] ?? anchor[4] ?? '',
    source:
      source || (/karpenter|[\w./-]+-(?:scheduler|autoscaler)|kubelet/.exec(before)?.[0] ?? ''),
    message: rest.replace(WIDE_COLUMNS, '').trim(),
  };
}

const SECONDS_BY_UNIT: Readonly<Record<string, number>> = {
  ms: 0.001,
  s: 1,
  m: 60,
  h: 3600,
  d: 86_400,
  y: 31_536_000,
};

/** Of the first and the last occurrence, in whichever order they are printed, returns the last. */
function readLastSeen(columns: string): Pick<EventRow, 'age' | 'time'> {
  const stamps = (columns.match(TIMESTAMP) ?? []).map((age) => ({
    age,
    time: parseTime(age.replace(' ', 'T').replace(/(?<=T[\d:.]+)$/, 'Z')) / 1e6,
  }));
  const ages = (columns.replace(/\(x\d+ over .*/, '').match(AGE_TOKEN) ?? []).map((age) => ({
    age,
    // kubectl prints <invalid> for a time that is slightly ahead of its own clock.
    time:
      age === '<unknown>'
        ? Number.NaN
        : [...age.matchAll(/(\d+)(ms|\w)/g)].reduce(
            (time, [, count, unit = '']) => time - Number(count) * (SECONDS_BY_UNIT[unit] ?? 0),
            0,
          ),
  }));
  const all = stamps.length > 0 ? stamps : ages;
  const [newest] = all.filter(({ time }) => !Number.isNaN(time)).sort((a, b) => b.time - a.time);
  return newest ?? { age: all[0]?.age ?? '', time: null };
}

/** Reads a row of `kubectl get pods`. */
function parseStatusRow(text: string, base: RowBase): EventRow | null {
  const [, namespace = '', name, reason = ''] = POD_STATUS_ROW.exec(text) ?? [];
  if (name === undefined) return null;
  const object = toObjectName('pod', namespace, name);
  const node = NODE_COLUMN.exec(text)?.[1];
  return {
    ...base,
    ...object,
    batch: base.line,
    format: 'status',
    reason,
    message: '',
    isUnready: / 0\/\d/.test(text),
    ...(node && { node }),
    // With any container state, the column would show that state's reason.
    ...(node && reason === 'Pending' && { absence: 'unreported' }),
  };
}
