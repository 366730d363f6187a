import type { LinkView } from '../../link/link';
import { endOf } from '../../scenario/runEnd';
import type { Scenario } from '../../scenario/types';
import { currentBranch, type Forest } from '../../store/branches';
import type { Clamp } from '../../store/place';
import { printTime } from '../../ui/narration';
import { numbersOf } from '../lesson/segments';

/** What a link asks for and this run does not have: a link may be older than its scenario. */

interface Clamped {
  readonly view: LinkView;
  readonly clamps: readonly Clamp[];
}

/** The nearest that there is, and what was asked for instead. `forest` = the branches that the link opens with. */
export async function clamp(view: LinkView, scenario: Scenario, forest: Forest): Promise<Clamped> {
  const { t, step, number, focus, branch, beside, ...rest } = view;
  const clamps: Clamp[] = [];
  const note = (part: Clamp['part'], asked: string, instead: string) =>
    clamps.push({ part, asked, instead });
  const fitting: { -readonly [K in keyof LinkView]: LinkView[K] } = { ...rest };

  if (t !== undefined) {
    const end = endOf(scenario, currentBranch(forest).actions);
    fitting.t = Math.min(t, end);
    if (t > end) note('t', printTime(t), printTime(end));
  }
  // Behind the last step stands the end of the lesson.
  const length = scenario.lesson.length + (scenario.closing === null ? 0 : 1);
  if (number !== undefined) {
    const numbers = numbersOf(scenario);
    const whole = String(Math.max(1, Number.parseInt(number, 10)));
    const found = [number, whole].find((one) => numbers.includes(one)) ?? numbers.at(-1);
    if (found !== undefined) fitting.step = numbers.indexOf(found) + 1;
    if (found !== number) note('step', number, found ?? '');
  } else if (step !== undefined && scenario.lesson.length > 0) {
    fitting.step = Math.min(Math.max(step, 1), length);
    if (fitting.step !== step) note('step', String(step), String(fitting.step));
  } else if (step !== undefined) note('step', String(step), '');

  if (focus !== undefined) {
    if (await isThere(focus, scenario, forest)) fitting.focus = focus;
    else note('f', focus.replace(/^\w+\//, ''), '');
  }
  const letters = forest.list.map(({ name }) => name);
  if (branch !== undefined) {
    if (letters.includes(branch)) fitting.branch = branch;
    else note('b', branch, letters[0] ?? 'A');
  }
  if (beside !== undefined) {
    if (letters.includes(beside)) fitting.beside = beside;
    else note('d', beside, '');
  }
  return { view: fitting, clamps };
}

/** Some kinds of entities are known before the run; whatever else a link may name, the run will tell. */
async function isThere(
  focus: string,
  { cluster, timeline }: Scenario,
  { list }: Forest,
): Promise<boolean> {
  const { namedEntities, namedKinds } = await import('../../components/names');
  const [kind = '', name = ''] = focus.split('/');
  const done = [...timeline, ...list.flatMap(({ actions }) => actions)].map(({ action }) => action);
  return !namedKinds().includes(kind) || namedEntities(cluster, done).includes(`${kind}/${name}`);
}
