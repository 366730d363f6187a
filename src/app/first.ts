import '../ui/styles/tokens.css';
import '../ui/styles/base.css';
import '../ui/styles/controls.css';
import { beginEarly } from '../player/workerPlayer';
import { figureOf } from '../scenario/figures';
import { FIGURE_LOADERS } from '../views/figureLoaders';
import { prefetchPanels } from '../views/panelCode';
import { FIRST_LESSON } from './gallery/lessonPath';
import { fetchHeadStart, shipped } from './gallery/shipped';

/**
 * The entry, and small for that reason: what the address asks for is on its way before the page's own code has come,
 * and the worker gets ready meanwhile. The sheets stand here so that every part's own sheet wins over them.
 */
const [, id] = /^#\/s\/([\w-]+)/.exec(window.location.hash) ?? [];
const foresee = beginEarly();
// What fails here is asked for again by whoever needs it, and then says so in its place.
if (id === undefined) {
  void import('./main');
  if (window.location.hash === '') {
    ask(import('./gallery/Home'));
    ask(shipped.entries());
    ask(shipped.picture(FIRST_LESSON));
  }
} else {
  // Reading the page's code keeps this thread busy: the worker must have something to do by then.
  void prepare(id)
    .catch(() => undefined)
    .then(() => import('./main'));
}

/** The run is being computed and its page is on its way, with what is drawn on it. */
async function prepare(id: string): Promise<void> {
  const scenario = await shipped.read(id);
  if (scenario === null) return;
  foresee({ scenario, seed: scenario.seed, actions: [] });
  ask(fetchHeadStart(scenario));
  // A guess at what the link will be read as; who guesses wrong fetches the other page a little later.
  const figure = /[?&](?!step|seed|lang|theme|f=)/.test(window.location.hash)
    ? null
    : figureOf(scenario.figure ?? '');
  if (figure !== null) {
    ask(import('./lesson/LessonPage'));
    ask(FIGURE_LOADERS[figure.name]());
    return;
  }
  ask(import('./stage/Stage'));
  prefetchPanels(scenario.panels);
}

function ask(coming: Promise<unknown> | null): void {
  coming?.catch(() => undefined);
}
