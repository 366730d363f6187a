import '../../src/ui/styles/tokens.css';
import '../../src/ui/styles/base.css';
import '../../src/ui/styles/controls.css';
import '../../src/ui/styles/fonts';
import { createRoot } from 'react-dom/client';
import BoardPanel from '../../src/components/scheduler/page/BoardPanel';
import { createOrreryStore } from '../../src/store/store';
import { type Orrery, OrreryContext, useOrreryState } from '../../src/ui/orrery';

/** The page of `npm run bench -- board`: the panel as it ships, before a worker that has more nodes than a run may. */

const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' });
/** The worker answers in the order in which it is asked. */
const waiting: ((answer: unknown) => void)[] = [];
let last: Promise<unknown> | undefined;
let onView = () => {};
worker.onmessage = ({ data }) => waiting.shift()?.(data);

/** Time for an answer to be laid out and painted. */
const drawn = () => new Promise((resolve) => setTimeout(resolve, 60));

async function query(name: string, ask: unknown): Promise<unknown> {
  const isView = name !== 'schedulingBoard' && name !== 'change';
  if (isView) {
    // The other question of this change goes first.
    await Promise.resolve();
    await last;
    await drawn();
    await new Promise(requestAnimationFrame);
  }
  worker.postMessage({ name, ask });
  last = new Promise((resolve) => waiting.push(resolve));
  const answer = await last;
  if (isView) onView();
  return answer;
}

const store = createOrreryStore({ lang: 'en' });
// A run that stands still asks at once; one that plays, four times a second.
store.setState({ playback: { state: 'paused' } });

/** Each of a change's two answers is asked for in an animation frame, and no other is: a trace sums up what follows. */
async function change(share: number, times: number): Promise<void> {
  for (let i = 0; i < times; i += 1) {
    await query('change', share);
    await new Promise(requestAnimationFrame);
    await new Promise<void>((resolve) => {
      onView = resolve;
      store.setState(({ instant }) => ({
        instant: { ...instant, step: instant.step + 1, at: instant.at + 100_000 },
      }));
    });
    await drawn();
  }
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
