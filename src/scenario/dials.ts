/**
 * A dial is a set of controls in a lesson's summary, with which the reader varies a few values,
 * such as quorum sizes, and sees the outcome. It is written as a small scenario with placeholders.
 * This file turns each setting of the controls into an ordinary lesson document with one step,
 * whose multiple-choice question has the dial's possible outcomes as its options.
 */

import type { LocalizedText } from '../i18n/text';
import { isJsonObject } from '../sim/base/kernel/json';
import { createFinding, type DocumentPath, type Finding } from './findings';

type Fields = Readonly<Record<string, unknown>>;

export interface DialControl {
  /** The dial's scenario refers to the control's value as `${name}`. */
  readonly name: string;
  readonly label: LocalizedText;
  readonly values: readonly (string | number)[];
  readonly start: string | number;
  /**
   * The name of an earlier control that limits this one, as the replica count limits a read quorum.
   */
  readonly atMost?: string | undefined;
}

export interface DialOutcome {
  readonly text: LocalizedText;
  /** A label to show on a control, at the last value that has this outcome. */
  readonly upTo?: LocalizedText | undefined;
  /** A label to show at the first value that has this outcome. */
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
/** The top-level fields that a dial's scenario inherits from its lesson. */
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
 * Builds a dial's scenario document, with its placeholders still in it. `written` is the lesson's
 * document as its author wrote it, and has passed the schema. `lastLayers` are the layers of the
 * figure to show, unless the dial has its own `show`.
 */
export function buildDialDocument(written: Fields, lastLayers: readonly string[]): Fields {
  const dial = (written.summary as { readonly dial: Fields }).dial;
  const { until, stop = until, show = lastLayers, fly = [], facts = {}, outcomes } = dial;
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
    lesson: [{ from: '0s', stop, show, fly, facts, say: '-', ask: { question: '-', options } }],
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

/**
 * Returns the document with each placeholder replaced by its value in `setting`. If a string is
 * exactly one placeholder, the value keeps its type, so a number stays a number.
 */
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
 * Returns the setting after `control` is set to its value at `index`. Every control with `atMost`
 * is then clamped to the value of the control that limits it.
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

/**
 * Returns, for each control, the settings that can be reached by changing only that control, in the
 * order of its values.
 */
export function listDialSweeps(dial: LessonDial, setting: DialSetting): DialSetting[][] {
  return dial.controls.map(({ values }, control) =>
    values
      .map((_, index) => turnDial(dial, setting, control, index))
      .filter((turned, index) => turned[control] === index),
  );
}

/**
 * Returns the `upTo` and `from` labels along one control, at the values where the outcome changes.
 * `byValue` holds each value's index in `outcomes`, or undefined if it is not computed yet, in
 * which case no label is placed at that boundary.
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
