import { COMPONENTS, fetchAnswers } from '../components/list';
import type { ClusterSpec } from '../components/spec';
import { History } from './history';
import { InProcessPlayer } from './inProcess';
import type { Queries, QueryName } from './types';
import { handedOver, lean, type Reply, type Request, Sender, type WireOpened } from './wire';

/** The worker's side: the reference player behind messages. */
const player = new InProcessPlayer();
const sender = new Sender();

// A worker that is silent for seconds counts as gone.
History.onReplayed = () => reply({ id: -1, answer: null });

// Whoever opens another scenario later may have no network by then.
const ahead = setTimeout(() => void fetchAhead(), 3_000);

addEventListener('message', (event: MessageEvent<Request>) => {
  const id = event.data?.id;
  answer(event.data).then(
    (value) => reply({ id, answer: value }),
    (error: unknown) =>
      reply({ id, error: error instanceof Error ? error.message : String(error) }),
  );
});

async function answer(request: Request): Promise<unknown> {
  switch (request.call) {
    case 'open': {
      const { id, input, opening } = request;
      const opened = await player.open(input, opening, {
        onGrown: (run) => reply({ id, grown: sender.pack(run) }),
        onRestarted: () => {},
      });
      const { frame, run, isEarly } = opened;
      return { frame: lean(frame), run: sender.pack(run), isEarly } satisfies WireOpened;
    }
    case 'seek':
      return lean(await player.seek(request.to, request.within));
    case 'query':
      // The page's side has checked that question and name belong together.
      return player.query(request.name, request.ask as Queries[QueryName]['ask']);
    case 'follow':
      return player.follow(request.done, request.now);
    case 'foresee':
      // The first picture of a lesson that is watched is an inquiry.
      if (request.input.scenario.figure !== null)
        void fetchInquiries(request.input.scenario.cluster);
      return player.foresee(request.input);
    case 'explore':
      // It opens no other scenario.
      clearTimeout(ahead);
      return (await import('./scouting')).scout(request.ask, request.expedition, (answer) =>
        reply({ id: -1, answer }),
      );
    case 'paths':
      clearTimeout(ahead);
      return (await import('./scouting')).pathsOf(request.ask);
    case 'ping':
      return null;
    default:
      throw new Error('no such call');
  }
}

function reply(message: Reply): void {
  postMessage(message, { transfer: 'answer' in message ? handedOver(message.answer) : [] });
}

/** Fetches what other runs than this one need, so that they can be played without a network. */
async function fetchAhead(): Promise<void> {
  await Promise.allSettled([
    // Each as for a run with a console and a request's body in YAML, whose readers come on demand.
    ...COMPONENTS.map(async ({ part }) =>
      (await part()).prepare?.(['application/yaml', 'etcdctl', { do: 'kubectl' }]),
    ),
    fetchInquiries(),
    import('./transcript'),
    import('./completion'),
    import('./lessonDoubts'),
    import('./scouting'),
    import('./supposing'),
    import('../components/kubectl/cli/rehearsal'),
    import('../components/scheduler/board'),
    import('../components/scheduler/sim/cel'),
    import('../components/apiserver/cel/programs'),
  ]);
}

async function fetchInquiries(cluster?: ClusterSpec): Promise<void> {
  await Promise.allSettled([fetchAnswers(cluster), import('./inquiry'), import('./eventPace')]);
}
