/** Builds the report on a user's own app: the mistakes in its files, and what its run assumes. */

import type { Lang } from '../../../../i18n/text';
import { assignHostNames } from '../../../../scenario/own-app/appCluster';
import { OBJECTS_PATH } from '../../../../scenario/own-app/appScenario';
import { type AppProblem, locateInApp } from '../../../../scenario/own-app/chooseObjects';
import { chooseStorage } from '../../../../scenario/own-app/claims';
import { isTooLargeToApply } from '../../../../scenario/own-app/largeObjects';
import { listMissingObjects, writeStandInFile } from '../../../../scenario/own-app/missingObjects';
import { listNodeContents } from '../../../../scenario/own-app/nodeContents';
import { readLabelNeeds } from '../../../../scenario/own-app/placementNeeds';
import type { App } from '../../../../scenario/own-app/readApp';
import { listServices } from '../../../../scenario/own-app/services';
import { DEFAULT_MAX_PODS, sizeCluster } from '../../../../scenario/own-app/sizeCluster';
import { isSupplied } from '../../../../scenario/own-app/suppliedObjects';
import { getName, getNamespace, listWorkloads } from '../../../../scenario/own-app/workloads';
import type { ManifestDocument, ManifestFile } from '../../../../scenario/read/manifestDocuments';
import { groupByKey } from '../../../../sim/base/kernel/lists';
import type { RefusedInput } from '../../../../sim/kube/contract/contract';
import { explainMistake } from '../../../tools/manifests/explainMistake';
import { listManifests } from './appFiles';
import { OWN_APP_TEXTS } from './texts';

export interface ReportItem {
  readonly text: string;
  readonly place?: { readonly file: string; readonly line: number };
  readonly fix?: string;
  /** A command that the user can run in their own shell. */
  readonly command?: string;
  /** Similar cases, which the text summarizes. */
  readonly cases?: readonly ReportItem[];
  /** A file that solves this problem and those of its kind before it, once the app has it. */
  readonly addition?: {
    readonly advice: string;
    readonly label: string;
    readonly file: ManifestFile;
  };
}

export interface Report {
  /** Each is a reason why an object does not run. */
  readonly problems: readonly ReportItem[];
  readonly notes: readonly ReportItem[];
}

interface RunFindings {
  /** What the API server has rejected. */
  readonly refused: readonly RefusedInput[];
  /** The places where the simulation differs from a real cluster. */
  readonly gaps: readonly RefusedInput[];
}

const MAX_NAMES = 5;
/**
 * Matches advice that mentions a scenario field. Such advice is left out, because this user can
 * only edit manifests.
 */
const SCENARIO_FIELD = /\bcluster\.(?:images|metrics|nodes|storage)\b/;

export function createReport(app: App, { refused, gaps }: RunFindings, lang: Lang): Report {
  const texts = OWN_APP_TEXTS[lang];
  const toItem = ({ file, line, title, message }: AppProblem): ReportItem => ({
    text: title === '' || message.includes(' is invalid: ') ? message : `${title}: ${message}`,
    ...(file !== '' && { place: { file, line } }),
  });
  const toProblem = (problem: AppProblem): ReportItem => ({
    ...toItem(problem),
    fix: problem.message.includes('no matches for kind')
      ? texts.unknownKindFix
      : explainMistake(problem, lang) || problem.hint || texts.defaultFix,
  });
  const formatPlace = ({ file, line }: ManifestDocument): string => `${file}:${line}`;
  const formatNames = (names: readonly string[]) => formatList(names, lang);
  const tools = app.sources.map(({ tool, file, command }) => ({
    text: texts.tools[tool](file),
    command,
  }));
  const skipped =
    app.skipped.length === 0
      ? []
      : [{ text: texts.skipped(app.skipped.length, formatNames(app.skipped)) }];
  const problems = [
    ...(app.exceededLimit === null ? [] : [{ text: texts.limits[app.exceededLimit] }]),
    ...app.problems.map(toProblem),
    ...refused.map(({ path, message }) => toProblem({ ...locateInApp(app, path), message })),
    ...describeMissingObjects(app, lang),
  ];
  const leftOut = describeLeftOutObjects(app, lang).map((text) => ({ text }));
  if (app.objects.length === 0)
    return { problems: [...problems, ...leftOut, ...tools, ...skipped], notes: [] };
  function toNote(gap: RefusedInput): ReportItem {
    const fix = isUnknownImage(gap) ? texts.unknownImageFix : gap.fix;
    const message = SCENARIO_FIELD.test(fix) ? gap.message : `${gap.message}; ${fix}`;
    return toItem({ ...locateInApp(app, gap.path), message });
  }
  const duplicates = app.duplicates.map(({ used, dropped }) => ({
    text: texts.duplicate(used.title, formatPlace(used), formatNames(dropped.map(formatPlace))),
  }));
  const secrets = listManifests(app)
    .filter(({ kind }) => kind === 'Secret')
    .map(getName);
  const notes = [
    { text: texts.noPrograms },
    ...leftOut,
    ...(secrets.length > 0 ? [{ text: texts.madeUpSecrets(formatNames(secrets)) }] : []),
    ...[
      ...describeNamespace(app, lang),
      ...describeNodes(app, lang),
      ...describeSupplies(app, lang),
    ].map((text) => ({ text })),
    ...(listServices(listManifests(app)).length === 0 ? [{ text: texts.noService }] : []),
    ...groupUnderSummary(texts.unknownImages, gaps.filter(isUnknownImage).map(toNote)),
    ...gaps.filter((gap) => !isUnknownImage(gap)).map(toNote),
    ...app.warnings.map(toItem),
    ...listManifests(app)
      .filter(isTooLargeToApply)
      .map((manifest) => ({ text: texts.largeObject(`${manifest.kind} ${getName(manifest)}`) })),
    ...tools,
    ...skipped,
    ...groupUnderSummary(texts.duplicates, duplicates),
  ];
  return { problems, notes };
}

function formatList(all: readonly string[], lang: Lang): string {
  const names = [...new Set(all)];
  const rest = names.length - MAX_NAMES;
  const more = rest > 0 ? ` ${OWN_APP_TEXTS[lang].more(rest)}` : '';
  return names.slice(0, MAX_NAMES).join(', ') + more;
}

/** The last item has the advice and the stand-ins for all. */
function describeMissingObjects(app: App, lang: Lang): ReportItem[] {
  const texts = OWN_APP_TEXTS[lang];
  const missing = listMissingObjects(listManifests(app));
  const addition = {
    advice: app.exported ? texts.missingInExportFix : texts.missingFix,
    label: texts.addStandIns(missing.length),
    file: writeStandInFile(missing),
  };
  return missing.map(({ kind, name, keys, user }, i) => {
    const { file, line, title } = locateInApp(app, [...OBJECTS_PATH, user.index, ...user.path]);
    const needed = `${kind} ${name}`;
    return {
      text:
        keys.length > 0
          ? texts.missingKeys(title, needed, keys.length, formatList(keys, lang))
          : texts.missingObject(title, needed),
      ...(file !== '' && { place: { file, line } }),
      ...(i === missing.length - 1 && { addition }),
    };
  });
}

/** Says what was left out although it is no mistake. */
function describeLeftOutObjects({ exported, operatorObjects }: App, lang: Lang): string[] {
  const texts = OWN_APP_TEXTS[lang];
  const titles = operatorObjects.map(({ title }) => title);
  return [
    ...(exported ? [texts.exported(exported.droppedCount)] : []),
    ...(exported?.rebuilt.length ? [texts.rebuilt(formatList(exported.rebuilt, lang))] : []),
    ...(titles.length > 0 ? [texts.operatorObjects(formatList(titles, lang))] : []),
  ];
}

/** Lists what the cluster was given because the app takes it for granted. */
function describeSupplies(app: App, lang: Lang): string[] {
  const texts = OWN_APP_TEXTS[lang];
  const manifests = listManifests(app);
  const supplied = groupByKey(
    app.objects
      .filter(
        ({ manifest, source }) =>
          isSupplied(manifest) || (!source && manifest.kind === 'Namespace'),
      )
      .map(({ manifest }) => manifest),
    ({ kind }) => String(kind),
  );
  const { otherProvisioners = [], fileShares, isDefaultClass } = chooseStorage(manifests);
  const { images, paths } = listNodeContents(manifests);
  const noteIfAny = (format: (names: string) => string, names: readonly string[]) =>
    names.length > 0 ? [format(formatList(names, lang))] : [];
  return [
    ...Object.entries(texts.supplied).flatMap(([kind, format]) =>
      noteIfAny(format, supplied.get(kind)?.map(getName) ?? []),
    ),
    ...noteIfAny(texts.otherProvisioners, otherProvisioners),
    ...(isDefaultClass === false ? [texts.noDefaultClass] : []),
    ...(fileShares ? [texts.fileShares] : []),
    ...noteIfAny(texts.nodeImages, images),
    ...noteIfAny(texts.nodePaths, paths),
  ];
}

/**
 * Returns a note if all workloads are in one namespace other than `default`, because kubectl lists
 * none of their pods without `-n`.
 */
function describeNamespace(app: App, lang: Lang): string[] {
  const workloads = listManifests(app).filter((manifest) => listWorkloads([manifest]).length > 0);
  const [name = 'default', ...others] = new Set(workloads.map(getNamespace));
  return name === 'default' || others.length > 0 ? [] : [OWN_APP_TEXTS[lang].otherNamespace(name)];
}

/**
 * Lists the labels, resources and zones that the nodes were given to fit the app, and the labels
 * that they could not be given.
 */
function describeNodes(app: App, lang: Lang): string[] {
  const texts = OWN_APP_TEXTS[lang];
  const workloads = listWorkloads(listManifests(app));
  const { pools, extended, hosts, maxPods } = sizeCluster(workloads);
  const hostNames = Object.fromEntries(assignHostNames(hosts));
  const needs = workloads.map((workload) => ({ ...readLabelNeeds(workload), name: workload.name }));
  const formatPairs = (pairs: object) =>
    Object.entries(pairs)
      .map((pair) => pair.join('='))
      .join(', ');
  const labels = pools.map(formatPairs).filter((text) => text !== '');
  const describeLabels = pools.length > 1 ? texts.poolLabels : texts.nodeLabels;
  return [
    ...needs
      .filter(({ refused }) => refused.length > 0)
      .map(({ name, refused }) => texts.refusedLabels(name, refused.join(', '))),
    ...(labels.length > 0 ? [describeLabels(labels.join('; '))] : []),
    ...(Object.keys(extended).length > 0 ? [texts.nodeResources(formatPairs(extended))] : []),
    ...(Object.keys(hostNames).length > 0 ? [texts.hostNames(formatPairs(hostNames))] : []),
    ...(maxPods > DEFAULT_MAX_PODS ? [texts.maxPods(maxPods, DEFAULT_MAX_PODS)] : []),
    ...(needs.some(({ zones }) => zones.length > 0) ? [texts.namedZones] : []),
  ];
}

function isUnknownImage({ path, isAssumed }: RefusedInput): boolean {
  return isAssumed === true && path.at(-1) === 'image';
}

function groupUnderSummary(
  formatSummary: (count: number) => string,
  cases: readonly ReportItem[],
): readonly ReportItem[] {
  return cases.length > 1 ? [{ text: formatSummary(cases.length), cases }] : cases;
}
