import { KINDS as SERVED } from '../../../../src/components/apiserver/kinds';
import type { KubeObject } from '../../../../src/kube/types';
import { findHelm, findKubectl } from '../../../support/kubectl';
import type { CaseFailure, Driver } from '../types';
import { isSame, mannerOf, plain } from './compare';
import { type Conversation, type Said, type Step, withClients, withConsole } from './conversation';

const KINDS = new Set(SERVED.map(({ kind }) => kind));

/** Parts of a cluster that are not modelled, by what a recording shows of them. */
const PARTS: Readonly<Record<string, RegExp>> = {
  // Whatever is answered without a kubelet is compared.
  'logs and exec': /^kubectl (?:logs|exec|attach|port-forward|top|cp) .*\n.*\n./,
  'all kinds of 1.34': /^(?:componentstatuses|certificates\.k8s\.io)\b/m,
  'podCIDR of nodes': /^PodCIDR:|^ {2}podCIDR:/m,
};

/** The script of a recording kept quiet where a kubelet speaks: of containers, of an image's digest, in a node's conditions. */
const NO_KUBELET =
  /^(?![\s\S]*Started)(?=[\s\S]*Scheduled)[\s\S]*RegisteredNode|KubeletReady +\n| imageID: x\n/;

/** What a step needs that is not there; '' = nothing. */
function missingIn({ run, wait = '', stdout, stderr, meanwhile = [] }: Step) {
  const all = [run, wait, stdout, stderr, ...meanwhile.map((one) => one.run)].join('\n');
  return Object.entries(PARTS).find(([, form]) => form.test(all))?.[0] ?? '';
}

interface Recording {
  readonly setup: readonly KubeObject[];
  readonly steps: readonly Step[];
}

/** Whether a file is a conversation with kubectl, wherever it lies. */
export function isRecording(file: unknown): file is Recording {
  const { client, steps } = (file ?? {}) as { readonly client?: unknown; readonly steps?: unknown };
  return typeof client === 'string' && Array.isArray(steps);
}

/** Plays the steps of one conversation, one after the other, against one simulated cluster: with the real kubectl, or in the page's console. */
export function kubectlDriver(file: Recording, by: 'kubectl' | 'console' = 'kubectl'): Driver {
  const { setup, steps } = file;
  const needsHelm = steps.some(({ run }) => run.startsWith('helm '));
  const clients = by === 'console' ? [] : [findKubectl(), ...(needsHelm ? [findHelm()] : [])];
  const absent = clients.find((one) => 'missing' in one);
  const paths = clients.flatMap((one) => ('path' in one ? one.path : []));
  const unknown = setup.map(({ kind }) => kind).find((kind) => !KINDS.has(kind));
  let conversation: Promise<Conversation> | null = null;
  let next = 0;

  const lacks = (step: Step) => {
    if (absent !== undefined) return absent.missing;
    if (by === 'console' && needsHelm) return 'helm';
    if (by === 'console' && step.run.includes(' --server=')) return 'a second server';
    // `serve` reads them from a package that the page does not ship.
    if (by === 'console' && /^DESCRIPTION:\n {4}\w/m.test(step.stdout))
      return 'descriptions of fields';
    return unknown ?? missingIn(step);
  };

  async function play(step: Step): Promise<CaseFailure | null> {
    if (absent !== undefined) throw new Error(absent.missing);
    const rollsDaemons = steps.some(({ wait }) => wait?.startsWith('DaemonSet'));
    const isScripted = rollsDaemons || steps.some(({ stdout }) => NO_KUBELET.test(stdout));
    const cast = { setup, isScripted, rollsDaemons };
    conversation ??= by === 'console' ? withConsole(cast) : withClients(cast, paths);
    const talk = await conversation;
    // What is not compared happens all the same: later steps build on it.
    for (; next < steps.indexOf(step); next += 1) await talk.play(steps[next] as Step);
    next += 1;
    const said = await talk.play(step);
    const pairs = [
      [step, said],
      ...(step.meanwhile ?? []).map((one, i) => [one, said.meanwhile[i]]),
    ];
    for (const [expected, actual] of pairs as [Step, Said][]) {
      const found = difference(expected, actual);
      if (found !== null) return found;
    }
    return null;
  }

  return Object.assign((step: unknown) => play(step as Step), {
    lacks: (step: unknown) => lacks(step as Step),
    close: async () => (await conversation)?.close(),
  });
}

function difference(expected: Step, actual: Said): CaseFailure | null {
  const manner = mannerOf(expected.run, expected.exit === null);
  for (const name of ['stdout', 'stderr'] as const)
    if (!isSame(expected[name], actual[name], manner))
      return {
        message: `${name} of ${expected.run}`,
        expected: plain(expected[name]),
        actual: plain(actual[name]),
      };
  return expected.exit === actual.exit
    ? null
    : { message: `exit code of ${expected.run}`, expected: expected.exit, actual: actual.exit };
}
