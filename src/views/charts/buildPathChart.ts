/** Puts a statechart and one pass through it into words. */

import {
  describeGuard,
  describeState,
  getGuardLabel,
} from '../../explain/reconcile/describeReconcile';
import type { GuardText } from '../../explain/reconcile/types';
import type { Lang } from '../../i18n/text';
import type { ChartPathView } from '../../sim/cluster/inspection/chartPathView';
import type {
  EvaluatedGuard,
  RecordedCall,
} from '../../sim/kube/controller-runtime/reconcileRecord';
import type { Tone } from '../../viz/marks';
import type { PathCall, PathChart, PathExit, PathState } from '../../viz/statechart/pathChart';
import { getPassKind, type PathTexts, pathTexts } from './pathTexts';
import { SCHEDULER_GUARD_TEXTS, SCHEDULER_STATE_TEXTS } from './schedulerChartTexts';

interface ChartOptions {
  readonly lang: Lang;
  readonly tone: Tone;
  /** Reads the layers `path`, `values`, `notes` and `calls`. */
  readonly show: ReadonlySet<string>;
}

/** `path` has only the visited states, and `brief` also leaves out the notes and most guards that answered no. */
export type ChartDetail = 'whole' | 'path' | 'brief';

const MAX_CALL_ROWS = 3;

export function buildPathChart(
  view: ChartPathView,
  { lang, tone, show }: ChartOptions,
  detail: ChartDetail,
): PathChart {
  const texts = pathTexts[lang];
  const words = getChartWords(view, lang);
  const pass = show.has('path') ? view.pass : null;
  const visits = pass?.visits ?? [];
  const { states = [{ path: '' }], transitions = [] } = view.shape ?? {};
  const guardedTargets = new Set(
    visits.flatMap(({ guards }, i) => (guards.at(-1)?.answer ? (visits[i + 1]?.state ?? []) : [])),
  );

  const buildState = ({ path: id }: { readonly path: string }): PathState => {
    const own = visits.filter(({ state }) => state === id);
    const isLast = visits.at(-1)?.state === id;
    const isFailed = isLast && pass?.status === 'failed';
    const { label: name, description } = words.state(id);
    const calls = own.flatMap((visit) => visit.calls);
    const answers = own.flatMap(({ guards }) => guards);
    const exits = transitions
      .filter(({ source }) => source === id)
      .map(({ id: exit, target, guard }): PathExit => {
        const isTaken = own.some(({ transition }) => transition === exit);
        if (guard === null) return { id: exit, target, isTaken, guard };
        const result = answers.findLast(({ transition }) => transition === exit);
        const question = `${words.question(guard)}?`;
        const reason = result && show.has('values') ? words.answer(result) : '';
        const conclusion =
          texts.answers[result === undefined ? 'none' : result.answer ? 'yes' : 'no'];
        const label = joinSentences(
          question,
          conclusion,
          reason,
          texts.leadsTo(words.state(target).label),
        );
        return {
          id: exit,
          target,
          isTaken,
          guard: { question, label, answer: result?.answer ?? null, reason },
        };
      });
    // Only the states that a guard chose, and the one where the pass rests, say what they do.
    const isNotable = id !== 'done' && detail !== 'brief' && (guardedTargets.has(id) || isLast);
    const rounds = own.length > 1 && id !== 'inFlight' ? texts.visits(own.length) : '';
    const note = joinSentences(isNotable && show.has('notes') ? description : '', rounds);
    const onPath = pass === null ? '' : own.length > 0 ? texts.visited : texts.notVisited;
    return {
      id,
      name,
      label: joinSentences(`${name}:`, description, onPath),
      status: isFailed ? 'failed' : own.length > 0 ? 'visited' : 'ahead',
      note: isFailed ? pass.error : id === '' ? description : note,
      calls: show.has('calls') ? groupCalls(calls, texts) : [],
      exits,
    };
  };
  if (pass === null || detail === 'whole') return { tone, states: states.map(buildState) };
  const visited = [...new Set(visits.map(({ state }) => state))].map((path) =>
    buildState({ path }),
  );
  // If the last choice was made by answering no to everything, those answers are the reason.
  const lastChoice = visits.findLast(({ guards }) => guards.length > 0);
  const keepsNo = (state: string) =>
    detail === 'path' || (state === lastChoice?.state && !lastChoice.guards.at(-1)?.answer);
  const keepUsedExits = (state: PathState): PathState => ({
    ...state,
    exits: state.exits.flatMap((exit) => {
      if (exit.isTaken) return exit;
      return exit.guard?.answer === false && keepsNo(state.id) ? { ...exit, target: null } : [];
    }),
  });
  return { tone, states: visited.map(keepUsedExits) };
}

function joinSentences(...sentences: string[]): string {
  return sentences
    .filter((sentence) => sentence !== '')
    .join(' ')
    .replaceAll('`', '');
}

function getChartWords({ chart, shape }: ChartPathView, lang: Lang) {
  const texts = pathTexts[lang];
  const chartId = shape?.id ?? '';
  if (getPassKind(chart) === 'reconcile')
    return {
      state: (state: string) =>
        shape === null
          ? { label: texts.withoutChart, description: texts.withoutChartNote }
          : describeState(chartId, state, lang),
      question: (guard: string) => getGuardLabel(chartId, guard, lang),
      answer: (result: EvaluatedGuard) => joinSentences(describeGuard(chartId, result, lang)),
    };
  const guards: Readonly<Record<string, GuardText<never>>> = SCHEDULER_GUARD_TEXTS;
  return {
    state: (state: string) => {
      const [label, description] = SCHEDULER_STATE_TEXTS[state] ?? [];
      return { label: label?.[lang] ?? state, description: description?.[lang] ?? '' };
    },
    question: (guard: string) => guards[guard]?.label[lang] ?? guard,
    answer: ({ guard, answer, values }: EvaluatedGuard) => {
      const text = guards[guard]?.[answer ? 'yes' : 'no'];
      // The table's type ties each text to the values of its own guard.
      return (typeof text === 'function' ? text(values as never) : text)?.[lang] ?? '';
    },
  };
}

/** Calls with the same method, resource and result share a row, such as `POST pods ×3 → 201`. */
export function groupCalls(calls: readonly RecordedCall[], texts: PathTexts): PathCall[] {
  const groups = new Map<string, [RecordedCall, ...RecordedCall[]]>();
  for (const call of calls) {
    const key = `${call.method} ${getResource(call.path)} ${call.code}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [call]);
    else group.push(call);
  }
  const rows = [...groups.values()].map((group) => {
    const [{ method, path, code, error }] = group;
    const count = group.length > 1 ? ` ×${group.length}` : '';
    const result = code === null ? texts.inFlight : code === 0 ? texts.noResponse : code;
    const format = (resource: string) =>
      `${`${method} ${resource}`.trim()}${count} → ${code === null ? '…' : code || '✕'}`;
    return {
      size: group.length,
      text: format(getResource(path)),
      shortText: format(getResource(path).replace(/.*\//, '')),
      label: joinSentences(`${method} ${path}${count}: ${result}.`, error),
      isFailed: code === 0 || (code ?? 0) >= 400,
    };
  });
  if (rows.length <= MAX_CALL_ROWS + 1) return rows;
  const rest = rows.slice(MAX_CALL_ROWS);
  const summary = {
    text: texts.moreCalls(rest.reduce((sum, { size }) => sum + size, 0)),
    label: rest.map(({ text }) => text).join(', '),
    isFailed: rest.some(({ isFailed }) => isFailed),
  };
  return [...rows.slice(0, MAX_CALL_ROWS), summary];
}

/** Returns `pods/binding` for a pod's binding, and '' for a call to another service. */
function getResource(path: string): string {
  if (!path.startsWith('/')) return '';
  const [bare = ''] = path.split('?');
  const parts = bare.split('/').slice(bare.startsWith('/apis/') ? 4 : 3);
  const isNamespaced = parts[0] === 'namespaces' && !/^(status|finalize|)$/.test(parts[2] ?? '');
  const [resource = bare, , subresource] = isNamespaced ? parts.slice(2) : parts;
  return subresource === undefined ? resource : `${resource}/${subresource}`;
}
