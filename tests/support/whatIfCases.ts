/**
 * Lists the what-ifs that a class may try in the core lessons: at the end of each step and in each
 * experiment, every handle of the figure and a few typed changes. Each is timed as the page does.
 */

import { createElement } from 'react';
import type { Action } from '../../src/actions/registry';
import { CORE_CHAPTERS, listCoreLessons } from '../../src/features/session/catalog/lessonPath';
import type { History } from '../../src/player/history';
import { getStartSetting } from '../../src/scenario/experiments/settings';
import type { ExperimentSetting, Scenario, UserAction } from '../../src/scenario/format/types';
import { FIGURE_LOADERS } from '../../src/views/figureLoaders';
import { getInsetBounds } from '../../src/viz/figureStage';
import { GestureContext } from '../../src/viz/gestureContext';
import type { Mark } from '../../src/viz/marks';
import { timeChange } from '../../src/worker/changeTiming';
import { computeExperimentHistory } from '../../src/worker/experiments/experimentHistory';
import { setUpExperiment } from '../../src/worker/experiments/experimentRun';
import { type SceneFrame, ScenePlayback } from '../../src/worker/lessons/sceneTiming';
import { getCachedRun, SHIPPED } from '../unit/scenario/shipped/shipped';
import { getFinalFrame } from '../unit/scenario/shipped/shippedScenes';
import { listActions } from './gestures';
import { renderInNode } from './renderInNode';

export const CORE_LESSONS: readonly Scenario[] = CORE_CHAPTERS.flatMap(listCoreLessons).flatMap(
  (id) => SHIPPED.filter((scenario) => scenario.id === id),
);

/** A picture from which a what-if starts. */
export interface WhatIfSite {
  readonly lesson: Scenario;
  readonly step: number;
  /** Set in an experiment, whose first picture this is. */
  readonly setting?: ExperimentSetting;
  /** The complete run that is shown, without any action of the user's. */
  readonly history: History;
  readonly frame: SceneFrame;
  readonly layers: readonly string[];
  /** When the step ends. Scripted actions after that belong to later steps. */
  readonly endsAt: number;
}

export interface WhatIfCase extends WhatIfSite {
  readonly name: string;
  /** The kind of handle or command, such as `crash` or `kubectl taint`. */
  readonly kind: string;
  readonly action: Action;
}

/** The key of the taint that is typed. No shipped pod names it. */
export const TYPED_TAINT = 'what-if';

const SIZE = { width: 1_180, height: 420 };

export async function listWhatIfCases(lesson: Scenario): Promise<WhatIfCase[]> {
  const cases: WhatIfCase[] = [];
  for (const step of lesson.lesson.keys()) {
    const site = await buildSite(lesson, step);
    // A step that asks for a thing in its figure has no handles, but its terminal opens.
    const handles =
      lesson.lesson[site.step]?.ask?.kind === 'entity' ? [] : await listHandleActions(site);
    for (const action of [...handles, ...listTypedActions(site)]) {
      const isTyped = action.do === 'kubectl';
      const kind = isTyped ? action.command.split(' ', 2).join(' ') : action.do;
      const name = `${lesson.id}, step ${site.step + 1}: ${JSON.stringify(action).slice(0, 120)}`;
      cases.push({ ...site, name, kind, action });
    }
  }
  return cases;
}

/** Returns the action as the page adds it to the run. */
export async function timeCase({ history, frame, action }: WhatIfCase): Promise<UserAction> {
  const shown = { at: Math.floor(frame.at), eventCount: frame.eventCount };
  const { at } = await timeChange(history, { action, at: shown.at + 1, earliest: 0, shown });
  return { at, action, isTouch: true };
}

/** Plays the case for `seconds` past the moment on screen. */
export async function playCase(whatIf: WhatIfCase, seconds: number): Promise<History> {
  const action = await timeCase(whatIf);
  const until = Math.floor(whatIf.frame.at) + seconds * 1e6;
  const { history } = whatIf;
  const run = history.fork({ ...history.input, actions: [action], until }, action.at);
  while (!run.isComplete && run.computedUntil < until) run.extend(200);
  return run;
}

export async function buildSite(lesson: Scenario, step: number): Promise<WhatIfSite> {
  const { history } = getCachedRun(lesson, lesson.seed);
  const { experiment, scene } = lesson.lesson[step];
  if (experiment === undefined) {
    const frame = getFinalFrame(lesson, step);
    return { lesson, step, history, frame, layers: scene?.show ?? [], endsAt: frame.at };
  }
  const setting = getStartSetting(experiment);
  const setup = await setUpExperiment(history.input, { lessonStep: step, setting });
  const run = await computeExperimentHistory(history.input, experiment, setting);
  if ('problem' in run || 'problem' in setup) throw new Error(`${lesson.id} does not run`);
  const frame = new ScenePlayback(setup.scene, 0).getFrame(Number.POSITIVE_INFINITY);
  const endsAt = run.input.scenario.until;
  return { lesson, step, setting, history: run, frame, layers: experiment.show, endsAt };
}

async function listHandleActions({ history, frame, layers }: WhatIfSite): Promise<Action[]> {
  const { figure, titles } = history.input.scenario;
  if (figure === null) return [];
  const { default: Figure } = await FIGURE_LOADERS[figure]();
  const actions = new Map<string, Action>();
  function mark({ marks }: { readonly marks: readonly Mark[] }): readonly Mark[] {
    for (const action of marks.flatMap(listActions)) actions.set(JSON.stringify(action), action);
    return marks;
  }
  const picture = createElement(Figure, {
    instant: frame,
    size: SIZE,
    bounds: getInsetBounds(SIZE, figure),
    variant: 'study',
    show: new Set(layers),
    arrivedMessages: [],
    lang: 'en',
    titles,
    reducedMotion: true,
    selection: null,
    onSelect: () => undefined,
  });
  const value = { mark, onDrawn() {}, press() {}, confirmOtherAction: () => true };
  renderInNode(createElement(GestureContext, { value }, picture), () => null);
  return [...actions.values()];
}

function listTypedActions({ frame }: WhatIfSite): Action[] {
  const objects = [...frame.objects.values()];
  const nodes = objects.flatMap((view) => (view.kind === 'node' ? view.name : []));
  const pods = objects.flatMap((view) =>
    view.kind === 'pod' && view.namespace === 'default' ? view : [],
  );
  const deleted = [pods.find(({ node }) => node !== ''), pods.find(({ node }) => node === '')];
  return [
    ...nodes
      .slice(0, 6)
      .flatMap((node) => [`taint node ${node} ${TYPED_TAINT}=true:NoSchedule`, `cordon ${node}`]),
    ...deleted.flatMap((pod) => (pod ? `delete pod ${pod.name}` : [])),
  ].map((line) => ({ do: 'kubectl', command: `kubectl ${line}` }) as Action);
}
