/**
 * Palette commands that are typed out rather than searched for: `seed 7`, `t 4.1s`, `event 118`,
 * `step 3`, `put x=5`, `get x`.
 */

import { createReadActions, createWriteAction } from '../../../actions/client';
import { inBothLanguages } from '../../../i18n/text';
import { hasConsole } from '../../../store/actionSelectors';
import { showPage } from '../../../store/actions/navigation';
import { countEventsUntil } from '../../../store/loadedRun';
import { findEventById } from '../../../store/selectors';
import type { State } from '../../../store/store';
import { changeView, getQuestionHorizon } from '../../../store/store';
import { formatRunTime } from '../../../worker/lessons/narration';
import { buildTrack } from '../../session/playback/trackSegments';
import { toActionEntry } from './actionEntries';
import type { PaletteEntry } from './paletteEntry';

type TypedCommandParser = (match: RegExpExecArray, state: State) => readonly PaletteEntry[];

const NAVIGATION_PARSERS: readonly (readonly [RegExp, TypedCommandParser])[] = [
  [/^(?:seed|시드)\s*=?\s*(\d{1,10})$/i, parseSeedCommand],
  [/^(?:t|time|시간|시각)\s*=?\s*(\d{1,6}(?:\.\d{1,6})?)\s*(ms|s|초)?$/i, parseTimeCommand],
  [/^(?:event|이벤트|사건|#)\s*(\d{1,8})$/i, parseEventCommand],
  [/^(?:step|단계)\s*(\d{1,2})$/i, parseStepCommand],
  [/^(\d{1,2})\s*단계$/, parseStepCommand],
];
const ACTION_PARSERS: readonly (readonly [RegExp, TypedCommandParser])[] = [
  [
    /^(?:put|쓰기)\s+([^\s=]{1,256})\s*=\s*(\S{1,256})$/i,
    ([, key = '', value = '']) => [toActionEntry(createWriteAction(key, value))],
  ],
  [
    /^(?:get|읽기)\s+([^\s=]{1,256})$/i,
    ([, key = '']) => createReadActions(key, 'leader').map(toActionEntry),
  ],
];

export function getTypedEntries(query: string, state: State, canAct: boolean): PaletteEntry[] {
  if (/^(kubectl|etcdctl) +\S/.test(query.trim())) return [createConsoleEntry(query.trim(), state)];
  if (state.run === null) return [];
  const parsers = canAct ? [...NAVIGATION_PARSERS, ...ACTION_PARSERS] : NAVIGATION_PARSERS;
  return parsers.flatMap(([pattern, parse]) => {
    // The lesson page can only change its step or seed.
    if (state.place.page === 'lesson' && parse !== parseSeedCommand && parse !== parseStepCommand)
      return [];
    const match = pattern.exec(query.trim());
    return match === null
      ? []
      : parse(match, state).map((entry) => ({ ...entry, group: 'typed' as const }));
  });
}

/**
 * Puts the line into the current run's console, or into the playground's if the run has no such
 * tool.
 */
function createConsoleEntry(line: string, state: State): PaletteEntry {
  const hasTool = line.startsWith('etcdctl') || state.run?.input.scenario.cluster.kube != null;
  const hasUsableConsole = state.place.page === 'stage' && hasConsole(state) && hasTool;
  return {
    id: 'typed/console',
    group: 'typed',
    title: hasUsableConsole
      ? { en: 'Put into the terminal', ko: '터미널에 입력' }
      : { en: "Put into the playground's terminal", ko: '플레이그라운드 터미널에 입력' },
    detail: inBothLanguages(line),
    run({ store, navigate }) {
      // Wait for the playground, or the previous run's console would take the line.
      if (!hasUsableConsole) {
        const unsubscribe = store.subscribe(({ run }) => {
          if (run?.input.scenario.id !== 'playground') return;
          unsubscribe();
          changeView(store, { dock: 'terminal', consoleLine: line });
        });
        navigate('/s/playground');
      } else changeView(store, { dock: 'terminal', consoleLine: line });
    },
  };
}

function parseSeedCommand([, digits = '']: RegExpExecArray, { run }: State): PaletteEntry[] {
  const newSeed = Number(digits);
  if (newSeed > 0xffff_ffff || newSeed === run?.input.seed) return [];
  return [
    {
      id: `typed/seed/${newSeed}`,
      group: 'typed',
      title: { en: `Run with seed ${newSeed}`, ko: `시드 ${newSeed}의 실행 열기` },
      run: ({ address }) => address.reseed(newSeed),
    },
  ];
}

function parseTimeCommand(
  [, digits = '', unit = 's']: RegExpExecArray,
  state: State,
): PaletteEntry[] {
  const at = Math.round(Number(digits) * (unit === 'ms' ? 1_000 : 1_000_000));
  if (at > getSeekLimit(state)) return [];
  return [
    {
      id: `typed/time/${at}`,
      group: 'typed',
      title: { en: `Go to ${formatRunTime(at)}`, ko: `${formatRunTime(at)} 시점으로 이동` },
      run: ({ session }) => session.pauseAndSeek({ at }),
    },
  ];
}

function parseEventCommand([, digits = '']: RegExpExecArray, state: State): PaletteEntry[] {
  const id = Number(digits);
  const { run, instant } = state;
  if (run === null) return [];
  const horizon = getQuestionHorizon(state);
  if (id >= (horizon === null ? instant.end.eventCount : countEventsUntil(run, horizon))) return [];
  // A hidden event is listed only while the search of events is open.
  const event = findEventById(run.timeline, id);
  return [
    {
      id: `typed/event/${id}`,
      group: 'typed',
      title: { en: `Go to event ${id}`, ko: `이벤트 ${id}번으로 이동` },
      ...(event && { detail: inBothLanguages(event.label) }),
      run: ({ select, session }) => {
        select({ kind: 'event', id });
        session.pauseAndSeek({ eventCount: id + 1 });
      },
    },
  ];
}

function parseStepCommand([, digits = '']: RegExpExecArray, state: State): PaletteEntry[] {
  const number = Number(digits);
  const { run, place } = state;
  const index = run === null ? undefined : buildTrack(run.input.scenario)[number - 1]?.step;
  if (index === undefined) return [];
  const at = run?.lesson.steps[index]?.at ?? null;
  if (place.page !== 'lesson' && (at === null || at > getSeekLimit(state))) return [];
  return [
    {
      id: `typed/step/${number}`,
      group: 'typed',
      title: { en: `Go to step ${number}`, ko: `${number}단계로 이동` },
      run: ({ store, session }) =>
        place.page === 'lesson'
          ? showPage(store, { ...place, step: index })
          : session.goToLessonStep(index),
    },
  ];
}

/** Returns the end of the run, or the time of an open question. */
function getSeekLimit(state: State): number {
  return Math.min(state.instant.end.at, getQuestionHorizon(state) ?? Number.POSITIVE_INFINITY);
}
