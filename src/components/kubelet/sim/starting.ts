import type { Micros } from '../../../kernel/types';
import { isEnabled, isSince } from '../../../kube/release';
import type { Container, Pod } from '../../../kube/types';
import type { Backoff, ImageSpec, Round, Why } from '../types';
import { environmentError } from './configMaps';
import { newestOf, withContainer } from './containerd';
import type { KubeletTurn } from './kubeletTurn';
import { changeWorker, runtimeOf, say, setMachine, workerOf } from './kubeletTurn';
import { tendNode } from './nodeStatus';
import { beginAsking } from './podTalk';
import { tendPressure } from './pressure';
import {
  fullReference,
  knownImage,
  nameErrorOf,
  pullErrorOf,
  pullTime,
  USUAL_BYTES,
} from './registry';
import { programOf } from './software';
import { cgroupOf } from './usage';

/** How a container comes to run: it may have to wait, its image may have to be pulled, then it is created and started. */

const SECOND = 1_000_000;
/** What failed and then did well for so long begins anew (kubelet.go, backOffStableDuration). */
const STABLE: Micros = 600 * SECOND;
const PULLS = { first: 10 * SECOND, most: 300 * SECOND };
const CRASHES = { first: 10 * SECOND, most: 300 * SECOND };
const FAST_CRASHES = { first: SECOND, most: 60 * SECOND };
/** What containerd needs to create a container and to start it: an assumption. */
const CREATING: Micros = 200_000;

/** `since` = the instant from which it waits. */
export function isBackingOff(backoff: Backoff | undefined, since: Micros, now: Micros): boolean {
  return backoff !== undefined && since - backoff.at <= STABLE && now - since < backoff.wait;
}

/** The next wait is twice as long, unless all went well for a while. */
export function nextBackoff(
  before: Backoff | undefined,
  { since, now, times }: { since: Micros; now: Micros; times: typeof PULLS },
): Backoff {
  const isNew = before === undefined || since - before.at > STABLE;
  return { wait: isNew ? times.first : Math.min(before.wait * 2, times.most), at: now };
}

/** What a worker does next, and until when. */
export type Step = Pick<Round, 'until' | 'container' | 'pull'>;

/** Begins to start a container; null = it has to wait, and its status says why. */
export function beginStart(turn: KubeletTurn, uid: string, container: Container): Step | null {
  const worker = workerOf(turn, uid);
  if (worker === null || worker.round === null) return null;
  const { pod, round } = worker;
  return isHeldBack(turn, pod, container, round.since) ? null : ensureImage(turn, pod, container);
}

/** Whoever ends again and again is left alone for longer and longer (kuberuntime_manager.go, doBackOff). */
function isHeldBack(turn: KubeletTurn, pod: Pod, { name }: Container, since: Micros): boolean {
  const { metadata } = pod;
  const { backoffs, release } = turn.state;
  // One that a probe has stopped in this very round still counts as running: the wait goes by the end before.
  const ended = runtimeOf(turn, metadata.uid)?.containers.findLast(
    (one) => one.name === name && one.end !== null && one.end.at <= since,
  )?.end;
  if (!ended) return false;
  const key = `${metadata.uid}/${name}`;
  const backoff = backoffs.get(key);
  if (backoff === undefined || !isBackingOff(backoff, ended.at, turn.now)) {
    const isFast = isEnabled(release, 'ReduceDefaultCrashLoopBackOffDecay');
    const times = isFast ? FAST_CRASHES : CRASHES;
    setBackoff(turn, key, nextBackoff(backoff, { since: ended.at, now: turn.now, times }));
    return false;
  }
  const who = `${metadata.name}_${metadata.namespace}(${metadata.uid})`;
  const message = `Back-off restarting failed container ${name} in pod ${who}`;
  say(turn, pod, 'Warning', 'BackOff', message, name);
  const wait = goDuration(backoff.wait);
  setReason(turn, metadata.uid, name, {
    reason: 'CrashLoopBackOff',
    message: `back-off ${wait} restarting failed container=${name} pod=${who}`,
  });
  return true;
}

function setBackoff(turn: KubeletTurn, key: string, backoff: Backoff): void {
  turn.state = { ...turn.state, backoffs: turn.state.backoffs.with(key, backoff) };
}

/** pkg/kubelet/images/image_manager.go, EnsureImageExists. */
function ensureImage(turn: KubeletTurn, pod: Pod, container: Container): Step | null {
  const { name, image = '' } = container;
  const { state, now } = turn;
  const nameError = nameErrorOf(image);
  if (nameError !== null) {
    say(turn, pod, 'Warning', 'InspectFailed', nameError, name);
    return refuse(turn, pod, name, { reason: 'InvalidImageName', message: nameError });
  }
  const full = fullReference(image);
  const isThere = state.machine.images.has(full);
  const policy =
    container.imagePullPolicy ?? (full.endsWith(':latest') ? 'Always' : 'IfNotPresent');
  if (isThere && policy !== 'Always') {
    const end = isSince(state.release, 35) ? ' and can be accessed by the pod' : '';
    const message = `Container image "${image}" already present on machine${end}`;
    say(turn, pod, 'Normal', 'Pulled', message, name);
    return creating(turn, name);
  }
  if (policy === 'Never') {
    const message = `Container image "${image}" is not present with pull policy of Never`;
    say(turn, pod, 'Warning', 'ErrImageNeverPull', message, name);
    return refuse(turn, pod, name, { reason: 'ErrImageNeverPull', message });
  }
  const backoff = state.backoffs.get(pullKey(pod, image));
  if (backoff !== undefined && isBackingOff(backoff, backoff.at, now)) {
    const message = `Back-off pulling image "${image}"`;
    say(turn, pod, 'Normal', 'BackOff', message, name);
    const before = pullErrorOf(image, knownImage(state.spec.images, image));
    return refuse(turn, pod, name, {
      reason: 'ImagePullBackOff',
      message: `${message}: ErrImagePull: ${before}`,
    });
  }
  say(turn, pod, 'Normal', 'Pulling', `Pulling image "${image}"`, name);
  const from = Math.max(now, state.pullsUntil);
  const until = from + pullTime(isThere || isInLine(turn, full) ? 0 : bytesOf(turn, image));
  turn.state = { ...turn.state, pullsUntil: until };
  return { until, container: name, pull: { askedAt: now, from } };
}

function pullKey({ metadata }: Pod, image: string): string {
  return `${metadata.uid}_${image}`;
}

function bytesOf({ state }: KubeletTurn, image: string): number {
  const known = knownImage(state.spec.images, image);
  if (pullErrorOf(image, known) !== null) return 0;
  return known?.bytes ?? USUAL_BYTES;
}

/** Another pod has asked for the same image before: it will be there. */
function isInLine({ state }: KubeletTurn, full: string): boolean {
  for (const { pod, round } of state.workers.values()) {
    if (round === null || round.pull === null) continue;
    const { image = '' } = containerOf(pod, round.container) ?? {};
    if (fullReference(image) === full) return true;
  }
  return false;
}

function containerOf({ spec }: Pod, name: string): Container | undefined {
  return [...(spec.initContainers ?? []), ...spec.containers].find((one) => one.name === name);
}

function refuse(turn: KubeletTurn, pod: Pod, name: string, why: Why): null {
  say(turn, pod, 'Warning', 'Failed', `Error: ${why.reason}`, name);
  setReason(turn, pod.metadata.uid, name, why);
  return null;
}

function setReason(turn: KubeletTurn, uid: string, name: string, why: Why | null): void {
  const { [name]: _before, ...others } = workerOf(turn, uid)?.reasons ?? {};
  changeWorker(turn, uid, { reasons: why === null ? others : { ...others, [name]: why } });
}

function creating({ now }: KubeletTurn, container: string): Step {
  return { until: now + CREATING, container, pull: null };
}

/** A pull is over; null = it has failed. */
export function endPull(turn: KubeletTurn, uid: string): Step | null {
  const worker = workerOf(turn, uid);
  const { container: name = '', pull = null } = worker?.round ?? {};
  if (worker === null || pull === null) return null;
  const { pod } = worker;
  const { state, now } = turn;
  const { image = '' } = containerOf(pod, name) ?? {};
  const error = pullErrorOf(image, knownImage(state.spec.images, image));
  const key = pullKey(pod, image);
  if (error !== null) {
    say(turn, pod, 'Warning', 'Failed', `Failed to pull image "${image}": ${error}`, name);
    setBackoff(turn, key, nextBackoff(state.backoffs.get(key), { since: now, now, times: PULLS }));
    return refuse(turn, pod, name, { reason: 'ErrImagePull', message: error });
  }
  const bytes = bytesOf(turn, image);
  const { machine } = state;
  setMachine(turn, { ...machine, images: machine.images.with(fullReference(image), bytes) });
  const [own, all] = [now - pull.from, now - pull.askedAt].map(goDuration);
  const message = `Successfully pulled image "${image}" in ${own} (${all} including waiting). Image size: ${bytes} bytes.`;
  say(turn, pod, 'Normal', 'Pulled', message, name);
  // The node names its images.
  tendNode(turn);
  return creating(turn, name);
}

/** The container is there and runs, if it has all of its variables. */
export function endStart(turn: KubeletTurn, uid: string): void {
  const worker = workerOf(turn, uid);
  const name = worker?.round?.container ?? '';
  const container = worker === null ? undefined : containerOf(worker.pod, name);
  if (worker === null || container === undefined) return;
  const message = environmentError(turn, worker.pod, container);
  if (message !== undefined) {
    say(turn, worker.pod, 'Warning', 'Failed', `Error: ${message}`, name);
    setReason(turn, uid, name, { reason: 'CreateContainerConfigError', message });
    changeWorker(turn, uid, { hasFailed: true });
    return;
  }
  const { image = '' } = container;
  const known = thisTime(turn, image);
  const { state, now, self } = turn;
  const last = newestOf(runtimeOf(turn, uid), name);
  const started = withContainer(state.machine, uid, {
    name,
    image: fullReference(image),
    program: programOf(container, known),
    cgroup: cgroupOf(container),
    restarts: last === null ? 0 : last.restarts + 1,
    now,
    stream: `${self}/container`,
  });
  setMachine(turn, started);
  tendPressure(turn);
  beginAsking(turn, uid);
  setReason(turn, uid, name, null);
  const isShort = isSince(state.release, 35);
  const said = isShort
    ? ['Container created', 'Container started']
    : [`Created container: ${name}`, `Started container ${name}`];
  say(turn, worker.pod, 'Normal', 'Created', said[0] ?? '', name);
  say(turn, worker.pod, 'Normal', 'Started', said[1] ?? '', name);
}

/** What an image does at this start, which is counted if that matters. */
function thisTime(turn: KubeletTurn, image: string): ImageSpec | null {
  const { machine, spec } = turn.state;
  const known = knownImage(spec.images, image);
  if (known === null || known.exits === null) return known;
  const { first, before = Number.POSITIVE_INFINITY } = known;
  const full = fullReference(image);
  const count = (machine.starts?.[full] ?? 0) + 1;
  if (first !== undefined)
    setMachine(turn, { ...machine, starts: { ...machine.starts, [full]: count } });
  return count > (first ?? count) || turn.now >= before ? { ...known, exits: 0 } : known;
}

/** As Go prints a duration, to the millisecond: `1.1s`, `400ms`, `1m20s`. */
export function goDuration(micros: Micros): string {
  const millis = Math.floor(micros / 1_000);
  if (millis < 1_000) return `${millis}ms`;
  const [minutes, rest] = [Math.floor(millis / 60_000), millis % 60_000];
  const [hours, left] = [Math.floor(minutes / 60), minutes % 60];
  return `${hours > 0 ? `${hours}h` : ''}${minutes > 0 ? `${left}m` : ''}${rest / 1_000}s`;
}
