/**
 * Converts an experiment in a lesson's YAML to an `Experiment`, and validates the scenarios that
 * its control values produce. A "dial" is the summary's experiment, which has no goals.
 */

import { type Fields, pickKeys } from '../../sim/base/kernel/json';
import { formatSuggestion } from '../../sim/base/text/suggest';
import type { RawExperiment } from '../format/experimentSchema';
import { createFinding, type Finding } from '../format/findings';
import type {
  Experiment,
  ExperimentControl,
  ExperimentSetting,
  ReadResult,
  Scenario,
} from '../format/types';
import { checkControlNodes, checkControls } from './checkControls';
import { checkGoalsAndOutcomes } from './checkGoalsAndOutcomes';
import { checkNewCase } from './checkNewCase';
import { checkExcerpts } from './excerpts';
import { appendMisconceptions } from './misconceptions';
import { withChangedFact } from './newCase';
import { formatSetting, getStartSetting, isValidSetting, listSettingsPerControl } from './settings';
import { fillDocument, toWrittenPath } from './template';

/** The top-level fields that an experiment's document inherits from its lesson. */
const INHERITED_FIELDS = [
  'apiVersion',
  'kind',
  'kubeVersion',
  'etcdVersion',
  'featureGates',
  'start',
  'figure',
  'objects',
];
/** The experiment's fields that go to the top level of its document. */
const RUN_FIELDS = ['until', 'figure', 'objects', 'timeline', 'moments'];
/** The experiment's fields that go to its document's only step, which defines the animation. */
const SCENE_FIELDS = ['from', 'through', 'stop', 'wait', 'lasts', 'show', 'fly', 'facts'];

/**
 * Builds a scenario document with one step, with the placeholders still in it. `lesson` and
 * `experiment` are as their author wrote them. `layers` are the figure's optional parts that the
 * lesson shows at this step.
 */
export function buildExperimentDocument(
  lesson: Fields,
  experiment: Fields,
  layers: readonly string[],
): Fields {
  const hasSameFigure = (experiment.figure ?? lesson.figure) === lesson.figure;
  const defaults = { from: '0s', stop: experiment.until, ...(hasSameFigure && { show: layers }) };
  return {
    ...pickKeys(lesson, INHERITED_FIELDS),
    metadata: { name: 'experiment', title: 'Experiment' },
    cluster: { ...(lesson.cluster as Fields), ...(experiment.cluster as Fields) },
    timeline: [],
    ...pickKeys(experiment, RUN_FIELDS),
    // The schema requires a step's text, which is never shown.
    lesson: [{ ...defaults, ...pickKeys(experiment, SCENE_FIELDS), clauses: ['-'] }],
  };
}

/**
 * Validates the document at each value of each control, and at the settings of "Show me". The
 * findings' paths are within the experiment.
 */
export function readExperiment(
  raw: RawExperiment,
  context: Pick<Experiment, 'document' | 'figure'> & { readonly isDial: boolean },
  validate: (document: unknown) => ReadResult,
): { readonly experiment: Experiment } | { readonly findings: readonly Finding[] } {
  const controls = raw.controls.map(normalizeControl);
  const experiment: Experiment = {
    question: raw.question,
    controls,
    // The schema and the types differ only in `undefined` versus absent.
    goals: (raw.goals ?? []) as Experiment['goals'],
    outcomes: raw.outcomes as Experiment['outcomes'],
    ...(raw.showMe && {
      showMe: {
        tempting: toSetting(controls, raw.showMe.tempting),
        right: toSetting(controls, raw.showMe.right),
      },
    }),
    ...(raw.newCase && { newCase: normalizeNewCase(raw.newCase) }),
    ...(raw.rule && { rule: raw.rule }),
    yaml: raw.yaml ?? [],
    figure: raw.figure ?? context.figure,
    show: [],
    // A dial that asks for no animation shows a single picture.
    isStill: context.isDial && !raw.fly?.length && !raw.from && !raw.through,
    document: context.document,
  };
  const findings = [
    ...checkControls(experiment, context.isDial),
    ...checkShowMe(raw, experiment),
    ...checkNewCase(experiment),
  ];
  if (context.isDial && raw.outcomes.at(-1)?.if !== undefined) {
    const path = ['outcomes', raw.outcomes.length - 1, 'if'];
    findings.push(createFinding(path, 'the last outcome must always hold', 'remove this "if"'));
  }
  if (findings.length > 0) return { findings };

  const start = getStartSetting(experiment);
  const all = [
    start,
    ...listSettingsPerControl(experiment, start).flat(),
    ...Object.values(experiment.showMe ?? {}),
    ...(experiment.newCase ? [withChangedFact(experiment.showMe?.right ?? start)] : []),
  ];
  const settings = [...new Map(all.map((setting) => [setting.join(), setting])).values()];
  const scenarios: Scenario[] = [];
  for (const setting of settings) {
    const result = validate(fillDocument(experiment, setting));
    if ('findings' in result)
      return {
        findings: result.findings.map((item) => toWrittenFinding(item, experiment, setting)),
      };
    scenarios.push(result.scenario);
  }
  const [first] = scenarios;
  if (first !== undefined)
    findings.push(
      ...checkGoalsAndOutcomes(experiment, first, context.isDial),
      ...checkControlNodes(experiment, first),
    );
  findings.push(...checkExcerpts(experiment, settings));
  if (findings.length > 0) return { findings };
  const rule = raw.rule && { rule: appendMisconceptions(raw.rule, controls) };
  return { experiment: { ...experiment, ...rule, show: first?.lesson[0]?.scene?.show ?? [] } };
}

/** Moves a finding about the filled-in document to the place where the author wrote the value. */
function toWrittenFinding(
  finding: Finding,
  experiment: Experiment,
  setting: ExperimentSetting,
): Finding {
  const { path, message } = finding;
  return {
    ...finding,
    path: toWrittenPath(experiment, setting, path),
    message:
      path[0] === 'lesson' ? message : `${message} (with ${formatSetting(experiment, setting)})`,
  };
}

export function normalizeControl(control: RawExperiment['controls'][number]): ExperimentControl {
  const values = control.values.map((written) => {
    const { name, label, value } =
      typeof written === 'object' ? written : { name: written, label: undefined, value: written };
    return { name: String(name), label: label ?? { en: String(name), ko: String(name) }, value };
  });
  return { ...control, values, start: String(control.start) };
}

function normalizeNewCase({
  name,
  usual,
  changed,
  question,
}: NonNullable<RawExperiment['newCase']>): NonNullable<Experiment['newCase']> {
  const values = Object.entries({ usual, changed }).map(([key, value]) => ({ name: key, value }));
  return { fact: normalizeControl({ name, label: question, values, start: 'usual' }), question };
}

/**
 * Converts value names to indexes. A control that `choice` omits keeps its initial value, and an
 * unknown value gets the index -1.
 */
function toSetting(controls: readonly ExperimentControl[], choice: Fields): ExperimentSetting {
  return controls.map(({ name, values, start }) => {
    const chosen = Object.hasOwn(choice, name) ? String(choice[name]) : start;
    return values.findIndex((value) => value.name === chosen);
  });
}

function checkShowMe({ showMe }: RawExperiment, experiment: Experiment): Finding[] {
  const { controls, goals } = experiment;
  if (showMe === undefined) {
    const fix = 'add showMe: { tempting: { CONTROL: VALUE }, right: { CONTROL: VALUE } }';
    return goals.length === 0 ? [] : [createFinding(['goals'], 'goals need "showMe"', fix)];
  }
  return Object.entries(showMe).flatMap(([key, choice]) => {
    const findings = Object.entries(choice).flatMap(([name, value]) => {
      const path = ['showMe', key, name];
      const names = controls.find((control) => control.name === name)?.values.map(getName);
      if (names === undefined)
        return createFinding(
          path,
          `there is no control ${name}`,
          formatSuggestion(name, controls.map(getName)),
        );
      return names.includes(String(value))
        ? []
        : createFinding(
            path,
            `${value} is not one of the values`,
            `write one of ${names.join(', ')}`,
          );
    });
    const setting = toSetting(controls, choice);
    const isReachable = setting.includes(-1) || isValidSetting(experiment, setting);
    return findings.length > 0 || isReachable
      ? findings
      : createFinding(['showMe', key], 'a control exceeds its "atMost"', 'choose a lower value');
  });
}

function getName({ name }: { readonly name: string }): string {
  return name;
}
