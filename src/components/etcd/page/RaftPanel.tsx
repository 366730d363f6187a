import './raft.css';
import { useMemo } from 'react';
import { isPlaying } from '../../../store/playback';
import type { State } from '../../../store/store';
import { turnOf } from '../../../store/turns';
import { useOrreryState } from '../../../ui/orrery';
import { usePicking } from '../../../ui/usePicking';
import type { PanelProps } from '../../../ui/viewProps';
import { useCutter } from '../../network/page/Cutter';
import type { LampView } from '../types';
import { RingDrawing } from './RingDrawing';
import type { RaftTexts } from './raftTexts';
import { texts as allTexts } from './raftTexts';
import type { RaftWorld } from './world';
import { leadersOf, readWorld } from './world';

/** Everything is half as large again on a projector, so that nothing is smaller than 18 px. */
const PROJECTOR = 1.5;
/** Height of the line above the drawing. */
const HEAD = 24;
/** Nothing comes and goes more often in a second (WCAG 2.3.1). */
const FLASHES = 3;

/** Raft: the ring of members, and the messages between them. */
export default function RaftPanel({ instant, size, variant, side, differing }: PanelProps) {
  const { lang, reducedMotion } = useOrreryState(({ view }) => view);
  const turn = useOrreryState(turnOf);
  const isSteady = useOrreryState(beatsTooFast);
  const { selection, onSelect } = usePicking(side);
  const over = useCutter(side);
  const texts = allTexts[lang];
  const world = useMemo(() => readWorld(instant.objects), [instant.objects]);
  if (world.members.length === 0) return <p className="look">{texts.empty}</p>;
  const scale = variant === 'projector' ? PROJECTOR : 1;
  const look = ringLook(world, texts);
  // From the last row of a classroom the drawing says it alone, unless the lamp has something to add.
  const hasHead = variant !== 'projector' || isLit(world.lamp);
  const head = variant === 'projector' ? HEAD + 8 : HEAD;
  return (
    <div className={`raft ${variant}`}>
      <figure className="raft-figure" data-figure="ring">
        {hasHead && (
          <figcaption className="raft-head">
            <span className="label">{texts.ring}</span>
            <span className="look">{look}</span>
            <Lamp lamp={world.lamp} texts={texts} onSelect={onSelect} />
          </figcaption>
        )}
        <RingDrawing
          world={world}
          now={instant.at}
          width={size.width}
          // A phone's page is as long as it needs to be.
          height={
            variant === 'article' ? null : Math.floor((size.height - (hasHead ? head : 0)) / scale)
          }
          selection={selection}
          differing={differing}
          texts={texts}
          still={reducedMotion}
          isSteady={isSteady}
          scale={scale}
          caption={ringName(world, texts)}
          onSelect={onSelect}
          over={over}
          membersWait={turn === 'log'}
        />
      </figure>
    </div>
  );
}

/** Whether single heartbeats would flash at the rate at which the run plays. */
function beatsTooFast({ run, playback, view: { rate } }: State): boolean {
  const etcd = run?.input.scenario.cluster.etcd;
  if (etcd == null || rate === 'events' || !isPlaying(playback)) return false;
  return rate * 1e6 > FLASHES * etcd.tick * etcd.heartbeatTicks;
}

/** What a screen reader calls the ring: who leads, and where the network is cut. */
export function ringName(world: RaftWorld, texts: RaftTexts): string {
  const { sides = [], cuts = [] } = world.network ?? {};
  const where =
    sides.length > 1
      ? sides.map(({ members }) => members.join(' ')).join(' | ')
      : cuts.map(({ from, to }) => `${from}→${to}`).join(', ');
  return `${texts.ring}: ${ringLook(world, texts)}${where && `. ${texts.look.cut}: ${where}`}`;
}

/** Whether the lamp has something to say. */
function isLit(lamp: LampView | null): boolean {
  return lamp !== null && lamp.violations.length + lamp.switchedOff.length > 0;
}

/** The invariant lamp: appears when a promise of Raft is broken or a safety rule is switched off. */
export function Lamp({
  lamp,
  texts,
  onSelect,
}: {
  lamp: LampView | null;
  texts: RaftTexts;
  onSelect: (id: string) => void;
}) {
  if (lamp === null) return null;
  const [broken] = lamp.violations;
  if (broken === undefined) {
    return lamp.switchedOff.length === 0 ? null : (
      <span className="raft-lamp off">{texts.off(lamp.switchedOff.join(', '))}</span>
    );
  }
  const last = broken.events.at(-1);
  return (
    <button
      type="button"
      className="raft-lamp broken"
      title={broken.message}
      onClick={() => last !== undefined && onSelect(`event/${last}`)}
    >
      {texts.lamp(broken.invariant, broken.events.join(', '))}
    </button>
  );
}

/** One line on what to look at, computed from the world. */
export function ringLook(world: RaftWorld, texts: RaftTexts): string {
  const leaders = leadersOf(world);
  const [leader] = leaders;
  const [, second] = leaders;
  if (leader !== undefined && second !== undefined) {
    return leader.term === second.term ? texts.look.sameTerm(leader.term) : texts.look.two;
  }
  const asking = world.members.find(
    ({ role, status }) => status === 'running' && (role === 'candidate' || role === 'precandidate'),
  );
  if (asking !== undefined && leader === undefined) return texts.look.asking(asking.name);
  return leader === undefined ? texts.look.none : texts.look.one(leader.name, leader.term);
}
