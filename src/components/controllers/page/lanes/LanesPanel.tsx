import './lanes.css';
import { type ReactNode, useState } from 'react';
import { useAsked } from '../../../../ui/asking';
import { printDuration } from '../../../../ui/narration';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import type { PanelProps } from '../../../../ui/viewProps';
import type { Copy, Key, Lane } from '../../views/laneViews';
import { countdown, shortKey, shortName, standing, texts, type Words } from './laneTexts';

interface Desk {
  readonly say: Words;
  readonly now: number;
  /** `COPY LANE …` of the mark that was clicked. */
  readonly chosen: string;
  readonly mark: (id: string, look: string, body: ReactNode, why: string) => ReactNode;
}

const COLUMNS = ['cache', 'queue', 'worker', 'later', 'last'] as const;

/** A frame for each copy of the process; in the one that works, a lane for each controller. */
export default function LanesPanel({ instant, side, size, variant }: PanelProps) {
  const say = texts[useOrreryState(({ view }) => view.lang)];
  const { session } = useOrrery();
  const [chosen, choose] = useState('');
  const view = useAsked('lanes', {}, side);
  if (view === undefined) return <div data-busy />;
  // Reasons are gathered as the marks are made, so that the one on screen is always of this instant.
  const whys = new Map<string, string>();
  const mark: Desk['mark'] = (id, look, body, why) => {
    whys.set(id, why);
    return (
      <button
        type="button"
        key={id}
        data-key={id}
        data-look={look}
        aria-pressed={id === chosen}
        onClick={() => choose(id === chosen ? '' : id)}
      >
        {body}
      </button>
    );
  };
  const desk = { say, now: instant.at, chosen, mark };
  const lease = view.lease && countdown(view.lease, instant.at, say);
  const leaseMark =
    lease &&
    mark(
      'lease',
      'lease',
      <>
        {say.lease}
        <i>
          <i style={{ width: `${100 * lease.share}%` }} />
        </i>
        {lease.text}
      </>,
      lease.why,
    );
  const frames = view.copies.map((copy) =>
    frameOf(copy, copy.name === view.lease?.holder && leaseMark, desk),
  );
  const [copyName, controller = '', part] = chosen.split(' ');
  const copy = view.copies.find(({ name, role }) => name === copyName && role === 'leads');
  return (
    <div className="loops" data-variant={variant} data-wide={size.width >= 760}>
      <p aria-live="polite">
        {whys.get(chosen) ?? say.hint}{' '}
        {copy && part === 'name' && side === 'own' && (
          <button
            type="button"
            data-look="chip"
            onClick={() => void session.act([switching(copy, controller)])}
          >
            {copy.off.includes(controller) ? say.switchOn : say.switchOff}
          </button>
        )}
      </p>
      {frames}
    </div>
  );
}

/** The first word that names a controller holds, so an older name of it may stay. */
function switching({ off, switches }: Copy, controller: string) {
  const others = switches.filter((word) => word.replace(/^-/, '') !== controller);
  const controllers = [off.includes(controller) ? controller : `-${controller}`, ...others].join();
  return { do: 'flags', target: 'controller-manager', set: { controllers } } as const;
}

function frameOf(copy: Copy, lease: ReactNode, desk: Desk) {
  const { say, now, chosen, mark } = desk;
  const { name, role, lanes, off } = copy;
  const open = lanes.filter((lane) => !lane.isIdle || chosen.startsWith(`${name} ${lane.name} `));
  const folded = lanes.filter((lane) => !open.includes(lane));
  return (
    <section key={name} data-role={role}>
      <div className="loops-head">
        {mark(
          name,
          '',
          <>
            <b>{name}</b> {standing(copy, now, say)}
          </>,
          copy.failure || say.roles[role][1],
        )}
        {lease}
      </div>
      {open.length > 0 && (
        <div className="loops-lane loops-columns">
          <div />
          {COLUMNS.map((column) => (
            <div key={column}>{mark(`${name} ${column}`, 'quiet', ...say[column])}</div>
          ))}
        </div>
      )}
      {open.map((lane) => rowOf(name, lane, desk))}
      {folded.length > 0 && (
        <div className="loops-fold">
          {mark(`${name} idle`, 'name', ...say.idle)}
          {folded.map((lane) =>
            mark(
              `${name} ${lane.name} name`,
              'quiet',
              <>
                {shortName(lane.name)}
                {behindOf(lane) > 0 && <em>{say.behind(behindOf(lane))}</em>}
              </>,
              say.idle[1],
            ),
          )}
        </div>
      )}
      {off.length > 0 && (
        <div className="loops-fold">
          {mark(`${name} off`, 'name', ...say.off)}
          {off.map((one) =>
            mark(`${name} ${one} name`, 'quiet', <s>{shortName(one)}</s>, `${one}: ${say.off[1]}`),
          )}
        </div>
      )}
    </section>
  );
}

function behindOf({ caches }: Lane): number {
  return caches.reduce((sum, { behind }) => sum + behind, 0);
}

function rowOf(copy: string, lane: Lane, { say, now, ...desk }: Desk) {
  const { name, caches, waiting, working, workers, delayed, more, last } = lane;
  const mark: Desk['mark'] = (id, ...rest) => desk.mark(`${copy} ${name} ${id}`, ...rest);
  const chip = (key: string, beside?: ReactNode) => (
    <>
      <code>{key === '*' ? say.round : shortKey(key)}</code>
      {beside}
    </>
  );
  const late = caches.filter(({ behind, isFilled }) => behind > 0 || !isFilled);
  const lag = late.every(({ isFilled }) => isFilled) ? say.behind(behindOf(lane)) : say.filling;
  const cells = {
    cache:
      late.length > 0
        ? mark('cache', '', <em>{lag}</em>, late.map(say.lag).join(' '))
        : mark('cache', 'quiet', say.fresh, say.current(caches.map((one) => one.name).join(', '))),
    queue: [
      ...waiting.map((one) =>
        mark(
          `waits ${one.key}`,
          one.isHeld ? 'chip held' : 'chip',
          chip(one.key, one.adds > 1 && <em>{one.adds}→1</em>),
          say.waits(one),
        ),
      ),
      more.waiting > 0 && mark('queue', 'quiet', say.others(more.waiting), say.queue[1]),
    ],
    worker: [
      mark('workers', 'quiet', `${working.length}/${workers}`, say.lane(name, workers, lane.syncs)),
      ...working.map(({ key, asks }) =>
        mark(`works ${key}`, 'chip taken', chip(key), say.works(key, asks)),
      ),
    ],
    later: [
      ...delayed.flatMap((one) => {
        const body = chip(one.key, printDuration(Math.max(0, one.at - now)));
        if (one.failures === 0)
          return [mark(`later ${one.key}`, 'chip held', body, say.planned(one.key))];
        const waits = one.ladder.map(({ wait }) => printDuration(wait)).join(' → ');
        return [
          mark(`later ${one.key}`, 'chip failed', body, say.failed(one)),
          mark(`ladder ${one.key}`, 'ladder', ladderOf(one), `${say.ladder[1]} ${waits}`),
        ];
      }),
      delayed.length > 0 &&
        delayed.every(({ failures }) => failures === 0) &&
        mark(
          'awaited',
          'quiet',
          say.awaited[name] ?? say.nextLook,
          say.planned(delayed.map(({ key }) => key).join(', ')),
        ),
      more.delayed > 0 && mark('later', 'quiet', say.others(more.delayed), say.later[1]),
    ],
    last:
      last &&
      mark(
        'last',
        last.error ? 'failed' : 'quiet',
        chip(last.key, last.error ? '✕' : '✓'),
        say.finished(last.key, last.error),
      ),
  };
  return (
    <div className="loops-lane" key={name}>
      <div>{mark('name', 'name', shortName(name), say.lane(name, workers, lane.syncs))}</div>
      {COLUMNS.map((column) => (
        <div key={column} data-column={say[column][0]}>
          {cells[column]}
        </div>
      ))}
    </div>
  );
}

function ladderOf({ ladder, failures }: Key) {
  const longest = Math.max(1, ...ladder.map(({ wait }) => wait));
  return (
    <>
      {ladder.map((rung) => (
        <i
          key={rung.failures}
          data-passed={rung.failures <= failures}
          style={{ height: 2 + (16 * rung.wait) / longest }}
        />
      ))}
      ✕{failures}
    </>
  );
}
