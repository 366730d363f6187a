/** The part of an app's report about the host names that lead to none of its Services. */

import type { Lang } from '../../../../../i18n/text';
import { getAppGraph } from '../../../../../scenario/own-app/calls/appGraph';
import { type AppCall, listOutsideServices } from '../../../../../scenario/own-app/calls/findCalls';
import { findMeantService } from '../../../../../scenario/own-app/calls/missingServices';
import type { Manifest } from '../../../../../sim/kube/api/types';
import type { Report, ReportItem } from '../report';
import { CALL_TEXTS } from './texts';

const getName = (key: string): string => key.slice(key.indexOf('/') + 1);

export function describeCalls(
  manifests: readonly Manifest[],
  calls: readonly AppCall[],
  lang: Lang,
): Report {
  const texts = CALL_TEXTS[lang];
  const graph = getAppGraph(manifests);
  const problems = calls.flatMap(({ from, to }): ReportItem | [] => {
    const meant = graph.services.has(to) ? undefined : findMeantService(graph, to, from);
    if (meant === undefined) return [];
    const [namespace = '', name = ''] = meant.split('/');
    return {
      text: texts.noSuchService(getName(from), getName(to), to.split('/')[0] ?? ''),
      fix: texts.meant(from.startsWith(`${namespace}/`) ? name : `${name}.${namespace}`),
    };
  });
  const outside = [...new Set(listOutsideServices(manifests).map(getName))];
  return {
    problems,
    notes: outside.length > 0 ? [{ text: texts.outside(outside.join(', ')) }] : [],
  };
}
