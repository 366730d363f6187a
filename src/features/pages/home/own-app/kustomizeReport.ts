/** Adds to an app's report what Kustomize has built, left out or refused. */

import type { Lang } from '../../../../i18n/text';
import { getFolder } from '../../../../scenario/own-app/overlays';
import { type App, PLAIN_FILES } from '../../../../scenario/own-app/readApp';
import { toSafeFileName } from '../../../../scenario/own-app/sortFiles';
import type { Refusal } from '../../../../sim/clients/kubectl/cli/kustomize/errors';
import { KUSTOMIZE_TEXTS } from './kustomizeTexts';
import type { Report, ReportItem } from './report';
import { OWN_APP_TEXTS } from './texts';

const MAX_NAMES = 5;

export function withKustomizeReport(report: Report, app: App, lang: Lang): Report {
  if (app.kustomize === null) return report;
  const texts = KUSTOMIZE_TEXTS[lang];
  const { overlay, refusal, unnamed } = app.kustomize;
  // The report of an app without objects lists its other files, which are not the reason here.
  if (refusal !== null) return { ...report, problems: [toProblem(refusal, app, lang)] };
  if (overlay === PLAIN_FILES)
    return { ...report, notes: [{ text: texts.notBuilt }, ...report.notes] };
  const rest = unnamed.length - MAX_NAMES;
  const names =
    unnamed.slice(0, MAX_NAMES).join(', ') + (rest > 0 ? ` ${OWN_APP_TEXTS[lang].more(rest)}` : '');
  const notes = [
    { text: texts.built(getFolder(overlay) || '.'), place: { file: overlay, line: 1 } },
    ...(unnamed.length > 0 ? [{ text: texts.unnamed(unnamed.length, names) }] : []),
  ];
  return app.objects.length === 0
    ? { ...report, problems: [...report.problems, ...notes] }
    : { ...report, notes: [...notes, ...report.notes] };
}

function toProblem(refusal: Refusal, app: App, lang: Lang): ReportItem {
  const { file, line, field, message } = refusal;
  return {
    text: field === '' ? message : `${field}: ${message}`,
    ...(file !== '' && { place: { file, line } }),
    fix: describeFix(refusal, app, lang),
  };
}

/** A path may be missing only because of what was dropped. */
function describeFix({ file, fix, missingPath }: Refusal, { skipped }: App, lang: Lang): string {
  const texts = KUSTOMIZE_TEXTS[lang];
  if (missingPath === undefined) return texts.fixes[fix];
  const missing = toSafeFileName(missingPath);
  if (skipped.some((path) => toSafeFileName(path) === missing)) return texts.notText;
  const isLoose = !file.includes('/');
  const droppedFolder = file.slice(0, file.indexOf('/') + 1);
  if (missing.startsWith('..') || !missing.startsWith(droppedFolder)) return texts.dropParent;
  if (fix === 'generatorInput') return texts.createInput;
  return isLoose ? texts.dropFolder : texts.fixes[fix];
}

/** Returns the generator's file that keeps the app from being built, so that it can be typed. */
export function findMissingInput({ kustomize }: App): string | undefined {
  const { fix, missingPath } = kustomize?.refusal ?? {};
  return fix === 'generatorInput' && missingPath ? toSafeFileName(missingPath) : undefined;
}
