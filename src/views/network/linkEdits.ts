/** Converts between the link editor's text fields and network actions. */

import type { Action } from '../../actions/registry';
import type { LinkQuality, LinkView } from '../../sim/base/network/types';
import type { EditorColumn, FieldErrorKind } from '../hosts/networkTexts';

/** An invalid field and its position. */
export interface FieldError {
  readonly row: string;
  readonly column: NumberColumn;
  readonly kind: FieldErrorKind;
}

/** A delay above ten minutes is effectively a cut. */
const MAX_DELAY_MS = 600_000;

/**
 * Returns the actions for the edits that differ from the run, in order, or the validation errors.
 */
export function parseEdits(
  links: readonly LinkView[],
  edits: LinkEdits,
): { readonly actions: readonly Action[] } | { readonly errors: readonly FieldError[] } {
  const errors = validateEdits(links, edits);
  if (errors.length > 0) return { errors };
  const common = getCommonFields(links);
  const globalChanges = toLinkQuality(
    getChangedColumns(common, edits[ALL_LINKS_ROW] ?? {}),
    common,
    edits[ALL_LINKS_ROW] ?? {},
  );
  const rules = links.map((link) =>
    buildLinkRule(link, globalChanges, edits[getRowId(link)] ?? {}),
  );
  return {
    actions: [
      ...(Object.keys(globalChanges).length > 0
        ? [{ do: 'network', ...globalChanges } as const]
        : []),
      ...mergeDirections(links.map((link, i) => toLinkAction(link, rules[i] ?? null))),
      ...mergeDirections(
        links.map((link) => toCutAction(link, edits[getRowId(link)]?.cut ?? link.cut)),
      ),
    ],
  };
}

/** Returns the columns whose edited value differs from the current one. */
function getChangedColumns(
  current: LinkFields,
  edit: Partial<LinkFields>,
): readonly NumberColumn[] {
  return NUMBER_COLUMNS.filter(
    (column) => edit[column] !== undefined && edit[column].trim() !== current[column],
  );
}

/** Converts the changed columns of a row to link settings. */
function toLinkQuality(
  changed: readonly NumberColumn[],
  current: LinkFields,
  edit: Partial<LinkFields>,
): LinkQuality {
  const merged = { ...current, ...edit };
  const from = parseMillisToMicros(merged.from);
  const to = parseMillisToMicros(merged.to);
  return {
    ...((changed.includes('from') || changed.includes('to')) && {
      latency:
        from === to
          ? ({ kind: 'constant', value: from } as const)
          : ({ kind: 'uniform', min: from, max: to } as const),
    }),
    ...(changed.includes('jitter') && { jitter: parseMillisToMicros(merged.jitter) }),
    ...(changed.includes('loss') && { loss: parsePercent(merged.loss) }),
    ...(changed.includes('duplicate') && { duplicate: parsePercent(merged.duplicate) }),
  };
}

/**
 * Returns a link's complete settings, because omitted ones would revert to the network's; null if
 * nothing changed.
 */
function buildLinkRule(
  link: LinkView,
  globalChanges: LinkQuality,
  edit: Partial<LinkFields>,
): LinkQuality | null {
  const current = toLinkFields(link);
  const changed = getChangedColumns(current, edit);
  if (changed.length === 0) return null;
  const { latency, jitter, loss, duplicate, reorder } = link;
  return {
    latency,
    jitter,
    loss,
    duplicate,
    reorder,
    ...globalChanges,
    ...toLinkQuality(changed, current, edit),
  };
}

function toLinkAction({ from, to }: LinkView, rule: LinkQuality | null): DirectedAction | null {
  return rule === null ? null : { do: 'link', from, to, oneWay: true, ...rule };
}

function toCutAction({ from, to, cut }: LinkView, shouldCut: boolean): DirectedAction | null {
  return cut === shouldCut ? null : { do: shouldCut ? 'cut' : 'reconnect', from, to, oneWay: true };
}

type DirectedAction = Extract<Action, { do: 'link' | 'cut' | 'reconnect' }>;

/** Merges identical actions on opposite directions into one two-way action. */
function mergeDirections(candidates: readonly (DirectedAction | null)[]): Action[] {
  const actions = candidates.filter((action) => action !== null);
  const merged = new Set<DirectedAction>();
  return actions.flatMap((action): Action[] => {
    if (merged.has(action)) return [];
    const reversed = JSON.stringify({ ...action, from: action.to, to: action.from });
    const other = actions.find((candidate) => JSON.stringify(candidate) === reversed);
    if (other === undefined) return [action];
    merged.add(other);
    return [{ ...action, oneWay: false }];
  });
}

function validateEdits(links: readonly LinkView[], edits: LinkEdits): FieldError[] {
  const rows: readonly (readonly [string, LinkFields])[] = [
    [ALL_LINKS_ROW, getCommonFields(links)],
    ...links.map((link): [string, LinkFields] => [getRowId(link), toLinkFields(link)]),
  ];
  return rows.flatMap(([row, current]) => {
    const edit = edits[row] ?? {};
    const changed = getChangedColumns(current, edit);
    const merged = { ...current, ...edit };
    const errors = changed.flatMap((column): FieldError[] => {
      const kind = validateField(column, merged[column]);
      return kind === null ? [] : [{ row, column, kind }];
    });
    if (errors.length > 0 || !(changed.includes('from') || changed.includes('to'))) return errors;
    const missing = (['from', 'to'] as const).find((column) => merged[column].trim() === '');
    if (missing !== undefined) return [{ row, column: missing, kind: 'pair' as const }];
    const isReversed = parseMillisToMicros(merged.from) > parseMillisToMicros(merged.to);
    return isReversed ? [{ row, column: 'from' as const, kind: 'order' as const }] : [];
  });
}

function validateField(column: NumberColumn, text: string): FieldErrorKind | null {
  const isPercentage = column === 'loss' || column === 'duplicate';
  // An empty latency bound is validated together with the other bound.
  if (text.trim() === '' && (column === 'from' || column === 'to')) return null;
  const value = parseNumber(text);
  const max = isPercentage ? 100 : MAX_DELAY_MS;
  return value >= 0 && value <= max ? null : isPercentage ? 'percent' : 'number';
}

/** Returns NaN unless the text is a plain number. A decimal comma is accepted. */
function parseNumber(text: string): number {
  return /^\d+([.,]\d+)?$/.test(text.trim()) ? Number(text.trim().replace(',', '.')) : Number.NaN;
}

function parseMillisToMicros(text: string): number {
  return Math.round(parseNumber(text) * 1000);
}

function parsePercent(text: string): number {
  return Math.round(parseNumber(text) * 1e4) / 1e6;
}

/** The text of one editor row, in milliseconds and percentages. */
export interface LinkFields {
  readonly from: string;
  readonly to: string;
  readonly jitter: string;
  readonly loss: string;
  readonly duplicate: string;
  readonly cut: boolean;
}
type NumberColumn = Exclude<EditorColumn, 'link' | 'cut' | 'sent' | 'dropped'>;
export const NUMBER_COLUMNS: readonly NumberColumn[] = [
  'from',
  'to',
  'jitter',
  'loss',
  'duplicate',
];

/** Id of the row that applies to every link. */
export const ALL_LINKS_ROW = 'all';

/** The viewer's edits by row. Fields without an edit follow the run. */
export type LinkEdits = Readonly<Record<string, Partial<LinkFields>>>;

export function getRowId({ from, to }: Pick<LinkView, 'from' | 'to'>): string {
  return `${from}>${to}`;
}

/**
 * A latency that is not a constant or a range leaves both fields empty; the placeholder describes
 * it.
 */
export function toLinkFields({ latency, jitter, loss, duplicate, cut }: LinkView): LinkFields {
  const range =
    latency.kind === 'constant'
      ? { min: latency.value, max: latency.value }
      : latency.kind === 'uniform'
        ? latency
        : null;
  return {
    from: range === null ? '' : toMillisInputValue(range.min),
    to: range === null ? '' : toMillisInputValue(range.max),
    jitter: toMillisInputValue(jitter),
    loss: formatPercent(loss),
    duplicate: formatPercent(duplicate),
    cut,
  };
}

/** Returns the values that all links share. A field in which they differ is empty. */
export function getCommonFields(links: readonly LinkView[]): LinkFields {
  const [first, ...rest] = links.map(toLinkFields);
  if (first === undefined)
    return { from: '', to: '', jitter: '', loss: '', duplicate: '', cut: false };
  const getCommonValue = (column: NumberColumn) =>
    rest.every((fields) => fields[column] === first[column]) ? first[column] : '';
  return {
    from: getCommonValue('from'),
    to: getCommonValue('to'),
    jitter: getCommonValue('jitter'),
    loss: getCommonValue('loss'),
    duplicate: getCommonValue('duplicate'),
    cut: false,
  };
}

function toMillisInputValue(micros: number): string {
  return String(micros / 1000);
}

function formatPercent(probability: number): string {
  return String(Math.round(probability * 1e6) / 1e4);
}
