import '../../src/ui/styles/tokens.css';
import '../../src/ui/styles/base.css';
import '../../src/ui/styles/controls.css';
import '../../src/ui/styles/fonts';
import { createRoot } from 'react-dom/client';
import BoardPanel from '../../src/components/scheduler/page/board/BoardPanel';
import { createOrreryStore } from '../../src/store/store';
import { type Orrery, OrreryContext, useOrreryState } from '../../src/ui/orrery';

/** The page of `npm run bench -- board`: the panel as it ships, before a worker that has more nodes than a run may. */

const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
/** Time for an answer to be laid out and painted. */
const drawn = () => new Promise((resolve) => setTimeout(resolve, 60));

function post(name: string, ask: unknown): Promise<unknown> {
  worker.postMessage({ name, ask });
  return new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
  });
}

let frames = 0;
let turn: Promise<unknown> = Promise.resolve();

/** Each piece of work begins with an animation frame, and no other is asked for: a trace sums up all that follows. */
function inAFrame(work: () => unknown): Promise<unknown> {
  frames += 1;
  const done = turn.then(() => new Promise(askForFrame)).then(work);
  turn = done.then(drawn);
  return done;
}

const askForFrame = requestAnimationFrame.bind(window);
const wanted = new Set<number>();
let tickets = 0;
// The board's own frames take their turns as well, and are counted.
window.requestAnimationFrame = (work) => {
  const ticket = ++tickets;
  wanted.add(ticket);
  void inAFrame(() => wanted.delete(ticket) && work(performance.now()));
  return ticket;
};
window.cancelAnimationFrame = (ticket) => void wanted.delete(ticket);

const query = (name: string, ask: unknown) => inAFrame(() => post(name, ask));

async function atRest(): Promise<void> {
  for (let seen = -1; seen < frames; await turn) seen = frames;
}

const store = createOrreryStore({ lang: 'en' });
// A run that stands still asks at once; one that plays, four times a second.
store.setState({ playback: { state: 'paused' } });

/** Says how many frames each change has had. */
async function change(share: number, times: number): Promise<number[]> {
  const counts = [];
  await atRest();
  for (let i = 0; i < times; i += 1) {
    await post('change', share);
    frames = 0;
    await inAFrame(() =>
      store.setState(({ instant }) => ({
        instant: { ...instant, step: instant.step + 1, at: instant.at + 100_000 },
      })),
    );
    await atRest();
    counts.push(frames);
  }
  return counts;
}
Object.assign(window, { change });

function Staged() {
  const instant = useOrreryState((state) => state.instant);
  return (
    <BoardPanel
      instant={instant}
      size={{ width: 1128, height: 650 }}
      variant="study"
      side="own"
      isHalf={false}
      differing={new Set()}
    />
  );
}

// Of a session the board needs no more as long as nobody travels in time.
const orrery = { store, session: { query } } as unknown as Orrery;
createRoot(document.querySelector('main') as Element).render(
  <OrreryContext value={orrery}>
    <Staged />
  </OrreryContext>,
);
