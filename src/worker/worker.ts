import { NARRATORS } from '../explain/captions/narrators';
import { setSearchListener } from '../explain/why/searchReports';
import { STORED_START_FILES } from '../player/stored-start/builtFiles';
import { createStoredStartLoader } from '../player/stored-start/loadStoredStart';
import { canContinueFrom, type StoredStart } from '../player/stored-start/storedStart';
import type { RunInput, Scenario } from '../scenario/format/types';
import { isPlayground } from '../scenario/run/runEnd';
import { setProgressListener } from '../sim/base/kernel/progress';
import {
  COMPONENTS,
  loadComponents,
  loadQueryHandlersForCluster,
} from '../sim/cluster/assembly/registry';
import type { ClusterSpec } from '../sim/kube/config/spec';
import { createHeartbeat } from './heartbeat';
import { InProcessPlayer } from './inProcessPlayer';
import type { Queries, QueryName } from './protocol/types';
import {
  getTransferables,
  RunViewEncoder,
  toWireFrame,
  type WireOpenResult,
  type WorkerReply,
  type WorkerRequest,
} from './protocol/wire';

const loadStoredStart = createStoredStartLoader(STORED_START_FILES, fetchAsset);
/** The worker entry point: exposes the in-process player through messages. */
const player = new InProcessPlayer(undefined, loadStoredStart, announceLoading);
const encoder = new RunViewEncoder();

let pendingLoads = 0;

/** The number of runs that are being opened. */
let pendingOpens = 0;
let lastOpenedAt = Number.NEGATIVE_INFINITY;
/** A command opens a branch, and then needs a few queries before its answer shows. */
const ANSWER_GRACE_MS = 1_500;

addEventListener('message', (event: MessageEvent<WorkerRequest>) => {
  const id = event.data?.id;
  handleRequest(event.data).then(
    (value) => reply({ id, answer: value }),
    (error: unknown) =>
      reply({ id, error: error instanceof Error ? error.message : String(error) }),
  );
});

async function handleRequest(request: WorkerRequest): Promise<unknown> {
  switch (request.call) {
    case 'open': {
      const { id, input, options } = request;
      prefetchConsole(input.scenario);
      setSearchListener((search) => reply({ id: -1, search }));
      pendingOpens += 1;
      const opened = await player
        .open(input, options, {
          onProgress: (run) => reply({ id, progress: encoder.pack(run) }),
          onRestarted: () => {},
        })
        .finally(() => {
          pendingOpens -= 1;
          lastOpenedAt = performance.now();
        });
      const { frame, run, isTargetPending } = opened;
      return {
        frame: toWireFrame(frame),
        run: encoder.pack(run),
        isTargetPending,
      } satisfies WireOpenResult;
    }
    case 'seek':
      return toWireFrame(await player.seek(request.to, request.within));
    case 'query':
      // The page has already checked that the request matches the query name.
      return player.query(request.name, request.request as Queries[QueryName]['request']);
    case 'follow':
      return player.follow(request.newActions, request.now);
    case 'precompute':
      // A lesson's first scene needs the lazily loaded queries.
      if (request.input.scenario.figure !== null)
        void prefetchQueries(request.input.scenario.cluster);
      prefetchConsole(request.input.scenario);
      return player.precompute(request.input);
    case 'prefetch':
      await waitForPause();
      return prefetchModules();
    case 'findBatch':
      return (await import('./findWorker')).runFindBatch(request.request, request.batch, (answer) =>
        reply({ id: -1, answer }),
      );
    case 'paths':
      return (await import('./findWorker')).listOutcomePaths(request.request);
    case 'gradeLab':
      return (await import('../scenario/grading/gradeLab')).gradeLab(request.job);
    case 'migrateRun':
      return (await import('../migrations/migrateRun')).migrateRun(request.run, findFittingStart);
    case 'ping':
      return null;
    default:
      throw new Error('no such call');
  }
}

async function findFittingStart(input: RunInput): Promise<StoredStart | null> {
  const [start, modules] = await Promise.all([
    loadStoredStart(input),
    loadComponents(input.scenario.cluster, input),
  ]);
  return start !== null && canContinueFrom(input, modules, start) ? start : null;
}

/** Fetches a file that lies beside this script, and that the offline copy lacks. */
async function fetchAsset(name: string): Promise<Response> {
  if (!navigator.onLine) throw new Error('the browser is offline');
  return fetch(new URL(name, import.meta.url));
}

/** Only the page's player watches its worker, so heartbeats start with the first run. */
function announceLoading(loading: Promise<unknown>): void {
  const sendHeartbeat = () => reply({ id: -1, isLoading: pendingLoads > 0 });
  setProgressListener(createHeartbeat(sendHeartbeat));
  pendingLoads += 1;
  sendHeartbeat();
  // The call that waits for the load reports its failure.
  void Promise.allSettled([loading]).then(() => {
    pendingLoads -= 1;
    sendHeartbeat();
  });
}

function reply(message: WorkerReply): void {
  postMessage(message, { transfer: 'answer' in message ? getTransferables(message.answer) : [] });
}

/** In a playground the user's next step is a command, so its code loads together with the cluster's. */
function prefetchConsole(scenario: Scenario): void {
  if (!isPlayground(scenario)) return;
  void Promise.allSettled([
    prefetchQueries(scenario.cluster),
    import('../sim/machines/terminal/terminal'),
    import('./terminal/transcript'),
  ]);
}

/** All code is over a megabyte, which must not compete with a run that the user is waiting for. */
async function waitForPause(): Promise<void> {
  const isBusy = () =>
    pendingOpens > 0 ||
    performance.now() - lastOpenedAt < ANSWER_GRACE_MS ||
    player.isAwaitingTarget;
  while (isBusy()) await new Promise((resolve) => setTimeout(resolve, ANSWER_GRACE_MS));
}

/** Loads the modules that other runs need, so that they can be played offline. */
async function prefetchModules(): Promise<void> {
  await Promise.allSettled([
    import('../player/stored-start/vocabulary'),
    // Prepare each module as for a run with a console and YAML request bodies, whose parsers load
    // on demand.
    ...COMPONENTS.map(async ({ loadModule }) =>
      (await loadModule()).prepare?.([
        'application/yaml',
        'etcdctl',
        'explain',
        'jq',
        { do: 'kubectl' },
      ]),
    ),
    prefetchQueries(),
    import('./terminal/transcript'),
    import('./terminal/completion'),
    import('./terminal/failedCommands'),
    import('../migrations/migrateRun'),
    import('./lessons/lessonWarnings'),
    import('./lessons/commandMistakes'),
    import('./lessons/scenarioChecks'),
    import('./run/repeatedRequest'),
    import('./findWorker'),
    import('./failureTables'),
    import('../diagnosis/failures/tableInput'),
    import('./lessons/attempt'),
    import('../explain/feed/feedStops'),
    import('./experiments/experimentRun'),
    import('./experiments/experimentChecks'),
    import('./real-cluster/lessonMaterial'),
    import('./real-cluster/realCluster'),
    import('../explain/facts/findCauses'),
    import('../explain/object-history/objectLife'),
    import('../explain/object-history/fieldWrites'),
    import('../explain/object-history/changes'),
    import('../explain/object-history/workloadHistory'),
    import('../diagnosis/shortfalls/shortfallView'),
    import('../diagnosis/services/serviceViews'),
    import('./lessons/diagnosisFigures'),
    import('./lessons/campaigns'),
    import('./charts/chartQueries'),
    import('../sim/cluster/inspection/controller-manager/workViews'),
    import('../explain/command-steps/commandSteps'),
    import('./queryCaptions'),
    import('../explain/standing-changes/markChanges'),
    ...Object.values(NARRATORS).map((load) => load()),
    import('./folded-charts/foldedQueries').then(({ loadAllFoldedCharts }) =>
      loadAllFoldedCharts(),
    ),
    import('./labs/labChecklist'),
    import('./labs/levelPlay'),
    import('../scenario/levels/roles').then(({ loadAllRoleObservers }) => loadAllRoleObservers()),
    import('./whyQueries'),
    import('./run/comparedRuns'),
    import('../explain/comparison/compareRuns'),
    import('./changeTiming'),
    import('../explain/why/terminal'),
    import('../scenario/guides/rehearse'),
    import('../scenario/grading/gradeLab'),
    import('../sim/cluster/inspection/statecharts'),
    import('../sim/cluster/inspection/kubectl/editorQueries'),
    import('../sim/cluster/inspection/scheduler/boardQueries'),
    import('../sim/control-plane/scheduler/framework/cel'),
    import('../protocols/link/commandCoder'),
    import('../sim/kube/api/cel/programs'),
    import('../sim/control-plane/apiserver/cel/ruleDefinitions'),
    import('../sim/control-plane/apiserver/cel/validationRules'),
  ]);
}

async function prefetchQueries(cluster?: ClusterSpec): Promise<void> {
  await Promise.allSettled([
    loadQueryHandlersForCluster(cluster),
    import('./lazyQueries'),
    import('./run/eventPacer'),
  ]);
}
