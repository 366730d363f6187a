/** Validates a parsed document and converts it to a scenario. */

import * as v from 'valibot';
import { convertEngine2Document, isEngine2Document } from '../../migrations/engine2Documents';
import { dropDocumentEngines } from '../../migrations/engineFields';
import { findKeyConflicts, toWrittenFinding } from '../../migrations/oldKeys';
import { convertOldNames } from '../../migrations/oldNames';
import { convertStepSentences } from '../../migrations/stepSentences';
import { canonicalJson } from '../../sim/base/kernel/json';
import { RecentMap } from '../../sim/base/kernel/recentMap';
import { explainMixedSteps, withExperiments } from '../experiments/lessonExperiments';
import { createFinding, type DocumentPath, type Finding, toFindings } from '../format/findings';
import { variationSchema } from '../format/labSchema';
import { API_VERSION, documentSchema, isHttpAction, type RawDocument } from '../format/schema';
import type { ReadResult, Scenario } from '../format/types';
import { buildTaskDocument } from '../labs/lessonTask';
import { readLab } from '../labs/readLab';
import { isLabDocument, withSeed } from '../labs/seeds';
import { type Choice, chooseBySeed, expandLab, listCoveringChoices } from '../labs/variation';
import { checkConsistency } from '../validation/checkConsistency';
import { checkScenario } from '../validation/checkDocument';
import { checkKube, explainUnknownComponent } from '../validation/checkKube';
import { normalizeScenario } from './normalize';
import { findScenarioWarnings } from './warnings';

/** Reads a parsed document (from YAML, JSON or a link) and reports all problems at once. */
export function readDocument(value: unknown): ReadResult {
  const forbidden = checkStructure(value);
  if (forbidden.length > 0) return { findings: forbidden };
  const version = checkVersion(value);
  if (version !== null) return { findings: [version] };
  const conflicts = findKeyConflicts(value);
  if (conflicts.length > 0) return { findings: conflicts };
  const renamed = convertStepSentences(convertOldNames(value));
  const current = convertEngine2Document(dropDocumentEngines(renamed));
  const stepOrder = isEngine2Document(value) && { allowsAnyStepOrder: true as const };
  const result = isLabDocument(current) ? validateLabDocument(current) : validateDocument(current);
  return 'scenario' in result
    ? { scenario: { ...result.scenario, ...stepOrder } }
    : { findings: result.findings.map((finding) => toWrittenFinding(finding, value)) };
}

/** Grading reads a lab again for each seed, and checking all its variants is most of that work. */
const validLabs = new RecentMap<string, true>(50);

/** Returns the scenario for the document's seed, if no other seed would find a problem either. */
function validateLabDocument(value: Readonly<Record<string, unknown>>): ReadResult {
  const parsed = v.safeParse(variationSchema, value);
  if (!parsed.success) return { findings: toFindings(documentSchema, parsed.issues) };
  const variation = parsed.output.lab;
  const names = variation.variants.map(({ name }) => name);
  const repeated = names.findIndex((name, i) => names.indexOf(name) < i);
  if (repeated >= 0) {
    const path = ['lab', 'variants', repeated, 'name'];
    return { findings: [createFinding(path, 'two variants have this name', 'rename one of them')] };
  }
  const validateChoice = (choice: Choice): ReadResult => {
    const { document, findings, toWrittenPath } = expandLab(value, variation, choice);
    if (findings.length > 0) return { findings };
    // A variable may have become a key.
    const forbidden = checkStructure(document);
    const result = forbidden.length > 0 ? { findings: forbidden } : validateDocument(document);
    if ('scenario' in result) return result;
    return {
      findings: result.findings.map((item) => ({ ...item, path: toWrittenPath(item.path) })),
    };
  };
  const seed = v.safeParse(documentSchema.entries.seed, value.seed);
  const choice = chooseBySeed(variation, seed.success ? seed.output : 1);
  const chosen = validateChoice(choice);
  const listFindings = (result: ReadResult) => ('findings' in result ? result.findings : []);
  const key = canonicalJson(withSeed(value, 1));
  if ('scenario' in chosen && validLabs.get(key)) return chosen;
  const alone = listCoveringChoices(variation).map(validateChoice).flatMap(listFindings);
  if (alone.length === 0) validLabs.set(key, true);
  // A pair has no place in the document, so a variant's error is reported from the variant alone.
  const isOfPair = choice.second !== undefined && alone.length > 0;
  const findings = isOfPair ? alone : [...listFindings(chosen), ...alone];
  const byPath = new Map(findings.toReversed().map((item) => [formatPath(item.path), item]));
  return findings.length > 0 ? { findings: [...byPath.values()].reverse() } : chosen;
}

/** Applies the schema and all checks to a document that has the current key names. */
function validateDocument(value: unknown, findWarnings = findScenarioWarnings): ReadResult {
  const parsed = v.safeParse(documentSchema, value);
  if (!parsed.success)
    return {
      findings: explainMixedSteps(
        toFindings(documentSchema, parsed.issues).map(explainUnknownComponent),
      ),
    };
  const { lab } = parsed.output.cluster;
  const settingFindings = [
    ...(lab === null ? [] : checkConsistency(lab)),
    // The cast is safe: the value passed the schema.
    ...checkKube(value as object, parsed.output),
  ];
  if (settingFindings.length > 0) return { findings: settingFindings };
  const scenario = normalizeScenario(parsed.output);
  const findings = checkScenario(scenario);
  // An author who must edit the document anyway also gets its warnings.
  if (findings.length > 0) return { findings: [...findings, ...findWarnings(scenario)] };
  if (parsed.output.lab === undefined) {
    // Warnings would be about an experiment's generated step, which the author did not write.
    const validateRun = (document: unknown) => validateDocument(document, () => []);
    const result = withExperiments(scenario, value as object, parsed.output, validateRun);
    return 'findings' in result
      ? result
      : withTask(result.scenario, value as object, parsed.output);
  }
  if (scenario.tries !== undefined)
    return {
      findings: [createFinding(['tries'], 'a lab cannot have tries', 'remove tries or lab')],
    };
  const experiment = parsed.output.lesson.findIndex((step) => 'experiment' in step);
  if (experiment >= 0)
    return {
      findings: [createFinding(['lesson', experiment], 'a lab has no experiment', 'remove it')],
    };
  if (parsed.output.summary?.dial !== undefined)
    return { findings: [createFinding(['summary', 'dial'], 'a lab has no dial', 'remove it')] };
  if (parsed.output.summary?.task !== undefined)
    return {
      findings: [createFinding(['summary', 'task'], 'a lab has its own task', 'remove this one')],
    };
  const task = readLab(parsed.output.lab, scenario);
  if ('findings' in task) return task;
  // A lab opens where the work starts.
  return { scenario: { ...scenario, poster: { at: task.lab.start }, lab: task.lab } };
}

/** Validates the lesson's task, if it has one, and replaces it with its lab's document. */
function withTask(scenario: Scenario, written: object, parsed: RawDocument): ReadResult {
  const task = parsed.summary?.task;
  if (task === undefined || scenario.summary === null) return { scenario };
  const { document, toWrittenPath } = buildTaskDocument({ ...written }, parsed, task);
  const result = validateLabDocument(document);
  if ('findings' in result)
    return {
      findings: result.findings.map((item) => ({ ...item, path: toWrittenPath(item.path) })),
    };
  const summary = { ...scenario.summary, task: { text: task.text, document } };
  return { scenario: { ...scenario, summary } };
}

function checkVersion(value: unknown): Finding | null {
  const isScenarioLike =
    typeof value === 'object' &&
    value !== null &&
    ['apiVersion', 'kind', 'metadata'].some((key) => Object.hasOwn(value, key));
  if (!isScenarioLike) {
    return {
      path: [],
      message: 'this is not a scenario document',
      fix: `start the file with "apiVersion: ${API_VERSION}"`,
      atKey: false,
    };
  }
  const { apiVersion } = value as { apiVersion?: unknown };
  if (apiVersion === API_VERSION || apiVersion === undefined) return null;
  const newer = typeof apiVersion === 'string' && /^orrery\/v([2-9]|[1-9]\d+)$/.test(apiVersion);
  return {
    path: ['apiVersion'],
    message: newer
      ? `this document was made with a newer version (${apiVersion})`
      : `${JSON.stringify(apiVersion)} is not a version of the scenario format`,
    fix: newer ? 'open it with a newer Orrery' : `write apiVersion: ${API_VERSION}`,
    atKey: false,
  };
}

/** For example `timeline[2].groups[0]`. */
export function formatPath(path: readonly (string | number)[]): string {
  return path
    .map((key, i) => (typeof key === 'number' ? `[${key}]` : i === 0 ? key : `.${key}`))
    .join('');
}

/** Whether a document can hold this value as the body of a `request` action. */
export function canHoldRequestBody(body: unknown): boolean {
  return checkStructure({ timeline: [{ do: 'request', body }] }).length === 0;
}

export const MAX_DEPTH = 64;
/** A lesson has a few hundred values; the longest possible timeline has about 20,000. */
export const MAX_VALUES = 200_000;

interface Visit {
  readonly value: object;
  readonly path: DocumentPath;
  /** The enclosing objects, for cycle detection. */
  readonly ancestors: readonly object[];
}

/**
 * Checks that run before any schema, for every version: keys that could reach an object's
 * prototype, cycles (which YAML aliases can create), and excessive depth or size. Each object is
 * visited once, however often it is shared.
 */
function checkStructure(document: unknown): Finding[] {
  if (typeof document !== 'object' || document === null) return [];
  const findings: Finding[] = [];
  const seen = new Set<object>();
  const stack: Visit[] = [{ value: document, path: [], ancestors: [] }];
  let values = 0;
  for (let visit = stack.pop(); visit !== undefined; visit = stack.pop()) {
    const { value, path, ancestors } = visit;
    if (seen.has(value)) continue;
    seen.add(value);
    const keys = Object.keys(value);
    // The requests of a saved session are bounded by their number alone.
    const entry = path[0] === 'timeline' ? (ancestors[2] ?? value) : {};
    if (!isHttpAction(entry)) values += keys.length;
    if (values > MAX_VALUES)
      return [
        createFinding([], 'the document contains more than 200,000 values', 'make it shorter'),
      ];
    for (const key of keys)
      if (isForbidden(key, value)) findings.push(reportForbiddenKey(path, key));
    const lineage = [...ancestors, value];
    for (const key of keys.reverse()) {
      const inner: unknown = (value as Readonly<Record<string, unknown>>)[key];
      if (typeof inner !== 'object' || inner === null || isForbidden(key, value)) continue;
      const childPath = [...path, Array.isArray(value) ? Number(key) : key];
      if (lineage.includes(inner)) return [reportCycle(childPath)];
      if (lineage.length > MAX_DEPTH) return [reportTooDeep(childPath)];
      stack.push({ value: inner, path: childPath, ancestors: lineage });
    }
  }
  return findings;
}

/** Forbids every key that objects inherit: `__proto__`, `constructor`, `toString`, … */
function isForbidden(key: string, holder: object): boolean {
  return !Array.isArray(holder) && (key === 'prototype' || key in Object.prototype);
}

function reportForbiddenKey(path: DocumentPath, key: string): Finding {
  const message = `the key "${key}" is not allowed`;
  return { path: [...path, key], message, fix: 'remove it', atKey: true };
}

function reportCycle(path: DocumentPath): Finding {
  return createFinding(
    path.slice(0, 4),
    'this value contains itself',
    'replace the alias with the value',
  );
}

function reportTooDeep(path: DocumentPath): Finding {
  const fix = `use at most ${MAX_DEPTH} levels`;
  return createFinding(path.slice(0, 4), 'the document is nested too deeply', fix);
}
