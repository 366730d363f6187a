/**
 * A dial lets the reader of a lesson vary a few values, such as quorum sizes, and see the outcome.
 * It is a small scenario with placeholders. Each setting of its controls gives an ordinary lesson
 * document with one step, whose question has the dial's possible outcomes as its options.
 */

import type { LocalizedText } from '../i18n/text';
import { isJsonObject } from '../sim/kernel/json';
import { createFinding, type DocumentPath, type Finding } from './findings';

type Fields = Readonly<Record<string, unknown>>;

export interface DialControl {
  /** Written as `${name}` in the dial's run. */
  readonly name: string;
  readonly label: LocalizedText;
  readonly values: readonly (string | number)[];
  readonly start: string | number;
  /** The name of an earlier control that this one cannot exceed, as R cannot exceed N. */
  readonly atMost?: string | undefined;
}

export interface DialOutcome {
  readonly text: LocalizedText;
  /** A mark on a control at the last value that has this outcome. */
  readonly upTo?: LocalizedText | undefined;
  /** A mark at the first value that has it. */
  readonly from?: LocalizedText | undefined;
}

export interface LessonDial {
  readonly question: LocalizedText;
  readonly controls: readonly DialControl[];
  readonly outcomes: readonly DialOutcome[];
  readonly show?: readonly string[] | undefined;
  /** The scenario document, with placeholders. */
  readonly document: Fields;
}

/** For each control, the index of its value. */
export type DialSetting = readonly number[];

const DIAL_PATH = ['summary', 'dial'];
/** The fields that a dial's run takes from its lesson. */
const INHERITED_FIELDS = [
  'apiVersion',
  'kind',
  'engine',
  'kubeVersion',
  'etcdVersion',
  'featureGates',
  'start',
  'figure',
];

/**
 * `written` is the lesson's document as its author wrote it, and has passed the schema.
 * `lastLayers` is what the figure shows unless the dial has its own `show`.
 */
export function buildDialDocument(written: Fields, lastLayers: readonly string[]): Fields {
  const dial = (written.summary as { readonly dial: Fields }).dial;
  const { until, stop = until, show = lastLayers, facts = {}, outcomes } = dial;
  const options = (outcomes as Fields[]).map(({ text, if: test = null }) => ({ text, if: test }));
  const objects = dial.objects ?? written.objects;
  return {
    ...Object.fromEntries(
      Object.entries(written).filter(([key]) => INHERITED_FIELDS.includes(key)),
    ),
    metadata: { name: 'dial', title: 'Dial' },
    until,
    cluster: { ...(written.cluster as Fields), ...(dial.cluster as Fields) },
    ...(objects !== undefined && { objects }),
    timeline: dial.timeline ?? [],
    moments: dial.moments ?? {},
    // The schema requires a step's text and question, which a dial never shows.
    lesson: [{ from: '0s', stop, show, facts, say: '-', ask: { question: '-', options } }],
  };
}

/** Maps a path in the dial's document to its place in the lesson's file. */
export function toWrittenDialPath(path: DocumentPath): DocumentPath {
  const [section, _stepIndex, ...inStep] = path;
  if (section !== 'lesson') return [...DIAL_PATH, ...path];
  // The dial's outcomes have become the step's `ask.options`.
  const [stepField, _options, ...inOptions] = inStep;
  return stepField === 'ask' ? [...DIAL_PATH, 'outcomes', ...inOptions] : [...DIAL_PATH, ...inStep];
}

/** Returns the document for one setting. A placeholder that is a whole string keeps its type. */
export function fillDialDocument({ controls, document }: LessonDial, setting: DialSetting): Fields {
  const fill = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(fill);
    if (isJsonObject(value))
      return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, fill(inner)]));
    return controls.reduce((text, { name, values }, i) => {
      const [placeholder, chosen] = [toPlaceholder(name), values[setting[i] ?? 0]];
      if (typeof text !== 'string') return text;
      return text === placeholder ? chosen : text.split(placeholder).join(String(chosen));
    }, value);
  };
  return fill(document) as Fields;
}

function toPlaceholder(name: string): string {
  return `\${${name}}`;
}

export function getStartSetting({ controls }: LessonDial): DialSetting {
  return controls.map(({ values, start }) => values.indexOf(start));
}

/**
 * Returns the setting after one control is turned. A control stops at its limit, and follows a
 * limit that is lowered.
 */
export function turnDial(
  { controls }: LessonDial,
  setting: DialSetting,
  control: number,
  index: number,
): DialSetting {
  const turned = setting.with(control, index);
  for (const [i, { values, atMost }] of controls.entries()) {
    const limiting = controls.findIndex(({ name }) => name === atMost);
    const limit = controls[limiting]?.values[turned[limiting] ?? 0];
    // The control has no `atMost`.
    if (limit === undefined) continue;
    const highest = values.findLastIndex((value) => value <= limit);
    turned[i] = Math.min(turned[i] ?? 0, highest);
  }
  return turned;
}

/** For each control, the settings that turning only this control reaches, in order. */
export function listDialSweeps(dial: LessonDial, setting: DialSetting): DialSetting[][] {
  return dial.controls.map(({ values }, control) =>
    values
      .map((_, index) => turnDial(dial, setting, control, index))
      .filter((turned, index) => turned[control] === index),
  );
}

/**
 * Returns the marks along one control, given the outcome of each of its values. A value that is not
 * computed yet is undefined, and gives no mark.
 */
export function findDialMarks(
  outcomes: readonly DialOutcome[],
  byValue: readonly (number | undefined)[],
): { readonly index: number; readonly text: LocalizedText }[] {
  return byValue.flatMap((outcome, index) => {
    const { upTo, from } = outcomes[outcome ?? -1] ?? {};
    const differs = (other: number | undefined) => other !== undefined && other !== outcome;
    if (upTo && differs(byValue[index + 1])) return { index, text: upTo };
    return from && differs(byValue[index - 1]) ? { index, text: from } : [];
  });
}

export function checkDialControls({ controls, document }: LessonDial): Finding[] {
  const documentText = JSON.stringify(document);
  const isAscending = (values: DialControl['values']) =>
    values.every(
      (value, i) => typeof value === 'number' && (i === 0 || value > Number(values[i - 1])),
    );
  return controls.flatMap(({ name, values, start, atMost }, i) => {
    const findings: Finding[] = [];
    const report = (key: string, message: string, fix: string) =>
      findings.push(createFinding([...DIAL_PATH, 'controls', i, key], message, fix));
    const earlier = controls.slice(0, i);
    if (earlier.some((other) => other.name === name))
      report('name', `two controls are named ${name}`, 'rename one of them');
    if (!documentText.includes(toPlaceholder(name)))
      report(
        'name',
        'this control changes nothing',
        `write "${toPlaceholder(name)}" in the dial's cluster, objects or timeline`,
      );
    if (new Set(values).size < values.length)
      report('values', 'a value appears twice', 'remove one of them');
    if (!values.includes(start))
      report('start', `${start} is not one of the values`, `write one of ${values.join(', ')}`);
    if (atMost === undefined) return findings;
    const limit = earlier.find((other) => other.name === atMost);
    if (limit === undefined)
      report('atMost', `there is no earlier control ${atMost}`, 'name a control above this one');
    else if (!isAscending(values) || !isAscending(limit.values))
      report('atMost', 'only numbers can be compared', 'give both controls ascending numbers');
    else if (start > limit.start || Number(values[0]) > Number(limit.values[0]))
      report('atMost', `this control can exceed ${atMost}`, 'lower its start or its first value');
    return findings;
  });
}
