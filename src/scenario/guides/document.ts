/**
 * Converts a parsed guide into a scenario document, the format that the simulation runs. The
 * guide's sections become `lab.parts`, and its check scripts become `lab.goals`.
 */

import { type Fields, isJsonObject, pickKeys } from '../../sim/base/kernel/json';
import { quoteForShell } from '../../sim/base/text/commandLine';
import { formatSuggestion } from '../../sim/base/text/suggest';
import { parseDuration } from '../../sim/kube/config/valueSchemas';
import type { Finding } from '../format/findings';
import type { Source } from '../format/labTypes';
import { API_VERSION } from '../format/schema';
import { formatPath, readDocument } from '../read/readDocument';
import { DERIVED_CLUSTERS } from './derivedClusters';
import { listDownloads } from './downloads';
import type { Draft, DraftPart, MachineFile } from './draft';
import type { Folder } from './folder';
import { inferReleases } from './releases';
import { inferStartingCluster } from './startingCluster';
import { GuideError } from './types';

/** The documents of the shipped starting clusters, by id. */
export type Clusters = Readonly<Record<string, object>>;

/** When the nodes are ready, and the first part's setup starts. */
const READY_SECONDS = 15;
/** The time reserved for the setup script before the student begins, on top of its `sleep`s. */
const SETUP_SECONDS = 30;
const MAX_SLEEP_SECONDS = 240;
const MAX_START_SECONDS = 1_800;
/** How long the document runs after the student's start, if there are no commands. */
const RUN_SECONDS = 60;
const MICROS_PER_SECOND = 1e6;
const MAX_TITLE_CHARS = 300;
const MAX_SUMMARY_CHARS = 2_000;
/** A shared link holds at most 5 MB. This limit leaves 1 MB of that for the student's work. */
export const MAX_DOCUMENT_CHARS = 4_000_000;

/** The keys of the front matter that are copied to the top of the document. */
const SCENARIO_KEYS = ['kubeVersion', 'etcdVersion', 'featureGates', 'seed', 'objects'];
/**
 * Other programs use these front matter keys too, so they are copied only if the front matter also
 * has a `lessons` list.
 */
const METADATA_KEYS = ['topic', 'level', 'minutes'];
const LAB_KEYS = ['chapter', 'order', 'lessons'];

/**
 * Returns a validated scenario document, or throws a `GuideError`. `korean` is the guide's
 * translation, which must have the same number of parts and checks as `draft`. `givenUrls` replaces
 * the downloads that are found in the guide.
 */
export function buildDocument(
  id: string,
  draft: Draft,
  korean: Draft | undefined,
  folder: Folder,
  clusters: Clusters,
  givenUrls?: Readonly<Record<string, string>>,
): object {
  const { settings, parts } = draft;
  const summary = getSummary(draft);
  const base = chooseCluster(draft, clusters);
  const isListed = Array.isArray(settings.lessons);
  const start = getStartSeconds(draft);
  const urls = givenUrls ?? listDownloads(draft, folder);
  const hasFirstSetup = (parts[0]?.setup ?? parts[0]?.foreground) !== undefined;
  const document = {
    apiVersion: API_VERSION,
    kind: 'Scenario',
    metadata: {
      name: id,
      title: toTitle({ en: draft.title, ko: korean?.title }),
      ...(summary && { summary: toBilingual({ en: summary, ko: getSummary(korean) }) }),
      topic: 'controllers',
      ...(isListed && pickKeys(settings, METADATA_KEYS)),
    },
    until: `${start + RUN_SECONDS}s`,
    ...pickKeys(base, [...SCENARIO_KEYS, 'panels', 'charts']),
    // An author who defines the cluster in the front matter also chooses its Kubernetes and etcd
    // versions, so they are not inferred in that case.
    ...(base.cluster !== settings.cluster && inferReleases(draft, folder)),
    ...pickKeys(settings, SCENARIO_KEYS),
    ...(isListed && pickKeys(settings, ['panels'])),
    cluster: {
      ...withMemory(Object(base.cluster), draft.memory),
      ...(draft.storage && { storage: draft.storage }),
      ...(Object.keys(urls).length > 0 && { urls }),
    },
    timeline: [
      ...(Array.isArray(base.timeline) ? base.timeline : []),
      ...listFileEntries(draft),
      ...(hasFirstSetup ? [{ at: `${READY_SECONDS}s`, do: 'openPart', part: 1, setup: true }] : []),
    ],
    lab: {
      ...(isListed && pickKeys(settings, LAB_KEYS)),
      start: `${start}s`,
      parts: parts.map((part, i) => toPartFields(part, korean?.parts[i])),
      goals: parts.flatMap((part, i) => listGoals(part, korean?.parts[i], i + 1)),
      allow: [...new Set(parts.flatMap(({ actionNames }) => actionNames))].map((name) => ({
        do: name,
      })),
      ...(folder.pictures.length > 0 && { pictures: folder.pictures }),
    },
  };
  const result = readDocument(document);
  const [finding] = 'findings' in result ? result.findings : [];
  if (finding) throw toGuideError(finding, draft);
  if (JSON.stringify(document).length > MAX_DOCUMENT_CHARS)
    throw new GuideError(
      { file: draft.path, line: 1 },
      'the guide and its files have more than 4 MB',
      'move the files that it does not need, or split it',
    );
  return document;
}

function toPartFields(part: DraftPart, korean: DraftPart | undefined): Fields {
  const { chapter, setup, foreground, source, fileLines } = part;
  const solutions = [...new Set([...part.solutions, ...(korean?.solutions ?? [])])];
  const anchors = [...new Set([...(part.anchors ?? []), ...(korean?.anchors ?? [])])];
  return {
    ...(chapter && { chapter: toTitle({ en: chapter, ko: korean?.chapter }) }),
    ...(anchors.length > 0 && { anchors }),
    title: toTitle({ en: part.title, ko: korean?.title }),
    text: toBilingual({ en: part.text, ko: korean?.text }),
    ...(solutions.length > 0 && { solutions }),
    ...(setup && { setup }),
    ...(foreground && { foreground }),
    source,
    ...(fileLines && { fileLines }),
  };
}

function listGoals({ checks }: DraftPart, korean: DraftPart | undefined, part: number): Fields[] {
  return checks.map(({ label, text, source }, i) => ({
    id: `check-${part}-${i + 1}`,
    text: toBilingual({ en: toOneLine(label), ko: korean?.checks[i]?.label }),
    // Removes the script's leading comment, which is the check's label. Rewording a label must not
    // change the lab's revision (its content hash), which saved work refers to.
    check: text.replace(/^#(?!!).*/, ''),
    part,
    source,
  }));
}

function getSummary(draft: Draft | undefined): string | undefined {
  const summary = draft?.settings.summary ?? draft?.settings.description;
  if (typeof summary !== 'string' || summary === '') return undefined;
  return summary.slice(0, MAX_SUMMARY_CHARS);
}

/** A guide need not have a Korean translation. */
interface DraftText {
  readonly en: string;
  readonly ko: string | undefined;
}

/** Returns a plain string if both languages have the same text, and `{ en, ko }` otherwise. */
const toBilingual = ({ en, ko = en }: DraftText) => (en === ko ? en : { en, ko });
const toTitle = ({ en, ko = en }: DraftText) =>
  toBilingual({ en: toOneLine(en), ko: toOneLine(ko) });
const toOneLine = (text: string) =>
  text
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, MAX_TITLE_CHARS) || '…';
const toText = (value: unknown) => (typeof value === 'string' ? value : JSON.stringify(value));

/** Returns the document fields of the starting cluster that the guide defines, names or implies. */
function chooseCluster(draft: Draft, clusters: Clusters): Fields {
  const { settings, locate } = draft;
  const cluster = settings.cluster ?? inferStartingCluster(draft);
  if (isJsonObject(cluster)) return { cluster };
  const name = toText(cluster);
  const known = new Map(Object.entries(clusters));
  const derived = DERIVED_CLUSTERS.get(name);
  const base: Fields | undefined = Object(known.get(derived?.base ?? name));
  if (base?.cluster === undefined) {
    const fix = formatSuggestion(name, [...DERIVED_CLUSTERS.keys(), ...known.keys()]);
    throw new GuideError(locate('cluster'), `there is no cluster "${name}"`, fix);
  }
  if (derived === undefined) return base;
  const { at, command } = derived.preparation ?? {};
  const timeline = command === undefined ? [] : [{ at, do: 'kubectl', command }];
  return { ...base, cluster: { ...Object(base.cluster), nodes: [] }, timeline };
}

/** Returns `cluster` with `memory` set on the control plane and on every node. */
function withMemory(cluster: Fields, memory: string | undefined): Fields {
  const { controlPlane, nodes } = cluster;
  if (memory === undefined) return cluster;
  return {
    ...cluster,
    ...(isJsonObject(controlPlane) && { controlPlane: { ...controlPlane, memory } }),
    ...(Array.isArray(nodes) && { nodes: nodes.map((node) => ({ ...node, memory })) }),
  };
}

/**
 * Returns the time at which the student begins: the front matter's `start`, or else an estimate of
 * when the first part's setup has finished.
 */
function getStartSeconds({ settings, parts, locate }: Draft): number {
  if (settings.start !== undefined) {
    const seconds = Math.ceil(Number(parseDuration(toText(settings.start))) / MICROS_PER_SECOND);
    if (seconds > READY_SECONDS && seconds <= MAX_START_SECONDS) return seconds;
    throw new GuideError(locate('start'), 'start is not valid', 'write a time from 16s to 30m');
  }
  const scripts = [parts[0]?.setup?.text, parts[0]?.foreground?.text].join('\n');
  if (scripts.trim() === '') return READY_SECONDS;
  const sleeps = [...scripts.matchAll(/\bsleep +(\d+)/g)].map(([, seconds]) => Number(seconds));
  const slept = sleeps.reduce((sum, seconds) => sum + seconds, 0);
  return READY_SECONDS + SETUP_SECONDS + Math.min(slept, MAX_SLEEP_SECONDS);
}

/** Returns the timeline entries that write the guide's files to the simulated machines. */
function listFileEntries({ files, parts }: Draft): Fields[] {
  const blockFiles = parts.flatMap((part) => Object.entries(part.files));
  // If several parts have the same file, the student starts with the earliest part's.
  const all: MachineFile[] = [
    ...files,
    ...blockFiles.reverse().map(([path, text]) => ({ path, text })),
  ];
  const terminalFiles = all
    .filter(({ node }) => node === undefined)
    .map(({ path, text }) => [path, text]);
  const chmodLines = all.flatMap(listChmodLines);
  // An action's `files` are written before its command runs, so the no-op command `:` is enough to
  // write them.
  const script =
    chmodLines.length > 0 ? { command: 'bash', stdin: chmodLines.join('\n') } : { command: ':' };
  return [
    ...all.flatMap(({ node, path, text }) =>
      node ? { at: '1s', do: 'editFile', node, path, text } : [],
    ),
    { at: '2s', do: 'kubectl', files: Object.fromEntries(terminalFiles), ...script },
  ];
}

/**
 * Returns the `chmod` command for a file, if it needs one. Opened files carry no permissions, so a
 * file that starts with `#!` is made executable by default.
 */
function listChmodLines({ path, text, node, mode: writtenMode }: MachineFile): string[] {
  const mode = writtenMode ?? (text.startsWith('#!') ? '+x' : undefined);
  // Files are writable from the start.
  if (mode === undefined || mode === '+w') return [];
  const line = `chmod ${quoteForShell(mode)} ${quoteForShell(path)}`;
  return [node === undefined ? line : `ssh ${node} ${quoteForShell(line)}`];
}

/**
 * Converts a validation error in the generated document into an error at the part, check or front
 * matter line that caused it.
 */
function toGuideError({ path, message, fix }: Finding, draft: Draft): GuideError {
  const [section, key, index] = path;
  const sources: Readonly<Record<string, readonly (Source | undefined)[]>> = {
    parts: draft.parts.map(({ source }) => source),
    goals: draft.parts.flatMap(({ checks }) => checks.map(({ source }) => source)),
  };
  const list = section === 'lab' ? sources[String(key)] : undefined;
  if (list !== undefined) {
    const source = list.at(typeof index === 'number' ? index : -1) ?? draft.locate('');
    return new GuideError(source, message, fix);
  }
  const settingPath = section === 'lab' || section === 'metadata' ? path.slice(1) : path;
  return new GuideError(
    draft.locate(String(settingPath[0])),
    `${formatPath(settingPath)}: ${message}`,
    fix,
  );
}
