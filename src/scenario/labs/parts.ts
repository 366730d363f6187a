/**
 * A guide is shown in parts, like pages. This tracks which part is open in a run, and runs a part's
 * setup scripts when it is first opened.
 */

import { type Action, dispatchAction } from '../../actions/registry';
import type { Dispatch } from '../../sim/cluster/dispatch';
import type { Micros } from '../../sim/kernel/types';
import type { KubectlCommand } from '../../sim/kubectl/types';
import { quoteForShell } from '../../sim/text/commandLine';
import { isSetupLine, SETUP_PREFIX } from './setupLine';
import type { Lab, LabPart, TimedAction } from './types';

/** The exit code of a line that Ctrl-C has ended. */
const EXIT_INTERRUPTED = 130;
/** The checks of a part are run again for at most this many of the times that it was left. */
const MAX_LEAVING_TIMES = 8;

/** The number of the part that the student turned to last. Parts count from 1. */
export function getOpenPart(actions: readonly TimedAction[]): number {
  return actions.reduce((open, { action }) => (action.do === 'openPart' ? action.part : open), 1);
}

/** Returns the action that turns the page, or null if the run does not depend on the open part. */
export function turnToPart(lab: Lab, actions: readonly TimedAction[], part: number): Action | null {
  const { goals, parts = [] } = lab;
  // A course records its turns too, so that a link to the work opens at the same chapter.
  const isCourse = parts.some(({ chapter }) => chapter !== undefined);
  const dependsOnOpenPart =
    isCourse || goals.length > 0 || parts.slice(1).some(hasSetup) || parts.some(hasDirective);
  if (!dependsOnOpenPart) return null;
  return { do: 'openPart', part, ...(needsSetup(lab, part, actions) && { setup: true }) };
}

/** A comment such as `<!-- orrery: … -->` holds text back until a command has run in its own part. */
const hasDirective = ({ text }: LabPart) => /<!--+\s*orrery\s*:/i.test(text.en);

const hasSetup = (part?: LabPart) => (part?.setup ?? part?.foreground) !== undefined;

/**
 * Whether the student has to find out what is wrong, so that the page must not show it. A guide
 * teaches, unless it is homework with a setup, which may have planted a fault.
 */
export function hasCausesToFind({ parts, assigned }: Lab): boolean {
  return parts === undefined || (assigned !== undefined && parts.some(hasSetup));
}

/** Whether a part has a setup that has not run. The first part's always runs, from the timeline. */
function needsSetup({ parts }: Lab, part: number, actions: readonly TimedAction[]): boolean {
  return (
    part > 1 &&
    hasSetup(parts?.[part - 1]) &&
    !actions.some(({ action }) => action.do === 'openPart' && action.part === part && action.setup)
  );
}

/** Returns the times at which the student turned from this part to another. */
export function listLeavingTimes(actions: readonly TimedAction[], part: number): Micros[] {
  const times: Micros[] = [];
  let openPart = 1;
  for (const { at, action } of actions) {
    if (action.do !== 'openPart') continue;
    if (openPart === part) times.push(at);
    openPart = action.part;
  }
  if (times.length <= MAX_LEAVING_TIMES) return times;
  // Keeps the first time and the latest ones.
  return times.toSpliced(1, times.length - MAX_LEAVING_TIMES);
}

/**
 * Returns null if the part's goals can be checked: its setup has ended, and no setup up to it has
 * stopped at something that is not simulated. Otherwise a goal could pass because its fault never came.
 * The problem is `{}` if the setup has not run or was interrupted.
 */
export function findSetupProblem(
  lab: Lab,
  part: number,
  actions: readonly TimedAction[],
  commands: readonly KubectlCommand[],
): { readonly unsimulated?: string } | null {
  if (needsSetup(lab, part, actions)) return {};
  const lines = (lab.parts ?? []).slice(0, part).flatMap(listSetupActions);
  const setups = commands.filter(({ line }) => lines.some(({ command }) => command === line));
  const unsimulated = setups.find((command) => command.unsimulated)?.unsimulated;
  if (unsimulated !== undefined) return { unsimulated };
  const isCutShort = ({ exit, line }: KubectlCommand) =>
    isSetupLine(line) && exit === EXIT_INTERRUPTED;
  return setups.some(isCutShort) ? {} : null;
}

/**
 * The lines that opening a part runs: its hidden setup, and then its visible `foreground` script.
 * The action `kubectl` runs any shell line. With `files`, even empty, it runs on the terminal's first
 * machine, wherever the student has logged in. `\bash` bypasses an alias of that name.
 */
export function listSetupActions({ setup, foreground }: LabPart) {
  const hidden = setup && `${SETUP_PREFIX}(cd; \\bash -c ${quoteForShell(setup.text)})`;
  return [
    ...(hidden ? [{ do: 'kubectl', command: hidden, files: {} } as const] : []),
    ...(foreground ? [{ do: 'kubectl', command: foreground.text } as const] : []),
  ];
}

/** Like `dispatchAction`, but an `openPart` action with `setup` runs that part's scripts. */
export function createDispatch(lab: Lab | undefined): Dispatch {
  return (action, context) => {
    const isSetup = action.do === 'openPart' && action.setup === true;
    const part = isSetup ? lab?.parts?.[Number(action.part) - 1] : undefined;
    if (part === undefined) return dispatchAction(action, context);
    return listSetupActions(part).flatMap((line) => dispatchAction(line, context));
  };
}

/** The setup lines of all parts. A run must load the tools that they use before it starts. */
export function listHiddenActions(lab: Lab | undefined): Action[] {
  return (lab?.parts ?? []).flatMap(listSetupActions);
}
