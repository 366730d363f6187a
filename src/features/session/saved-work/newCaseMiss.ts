/**
 * Formats and parses the id that records a wrong answer to an experiment's follow-up question (its
 * "new case"). The id contains the student's setting and the run's outcome, so that Review can ask
 * the same question without running it.
 */

import type { LocalizedText } from '../../../i18n/text';
import { listNewCaseOptions, type NewCaseOption } from '../../../scenario/experiments/newCase';
import type { StepRef } from '../../../scenario/format/stepIds';
import type { Experiment, ExperimentSetting } from '../../../scenario/format/types';
import { randomUint32 } from '../../../sim/base/kernel/random';

export interface NewCaseMiss extends StepRef {
  /**
   * The result of `hashNewCase`. If the experiment's hash has changed, the indexes below are
   * invalid.
   */
  readonly hash: string;
  readonly setting: ExperimentSetting;
  readonly outcome: number;
}

export function formatNewCaseMiss({ lesson, id, hash, setting, outcome }: NewCaseMiss): string {
  return `case:${lesson}/${id}/${hash}/${setting.join('-')}/${outcome}`;
}

export function parseNewCaseMiss(miss: string): NewCaseMiss | null {
  const [, lesson, id, hash, setting, outcome] =
    /^case:([^/]+)\/([^/]+)\/(\w+)\/([\d-]+)\/(\d+)$/.exec(miss) ?? [];
  if (!lesson || !id || !hash || !setting) return null;
  return { lesson, id, hash, setting: setting.split('-').map(Number), outcome: Number(outcome) };
}

/** The texts that Review needs to ask a new case, which the build puts into a lesson's outline. */
export interface NewCaseOutline {
  readonly hash: string;
  readonly task: LocalizedText;
  readonly controls: readonly { label: LocalizedText; values: readonly LocalizedText[] }[];
  readonly question: LocalizedText;
  readonly options: readonly NewCaseOption[];
}

export function outlineNewCase(experiment: Experiment, question: LocalizedText): NewCaseOutline {
  return {
    hash: hashNewCase(experiment),
    task: experiment.question,
    controls: experiment.controls.map(({ label, values }) => ({
      label,
      values: values.map((value) => value.label),
    })),
    question,
    options: listNewCaseOptions(experiment),
  };
}

/**
 * Hashes the parts of an experiment that decide a setting's outcome. Labels are left out, so that
 * rewording them keeps stored ids valid.
 */
export function hashNewCase({ controls, newCase, outcomes, document }: Experiment): string {
  const values = [...controls, newCase?.fact].map((control) =>
    control?.values.map(({ value }) => value),
  );
  const tests = outcomes.map((outcome) => outcome.if);
  return randomUint32(0, JSON.stringify([values, tests, document]), 0).toString(36);
}
