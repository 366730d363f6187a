/** What the request's picture lists beside the stages: one stage's evidence, and a lesson's context. */

import { findingTexts } from '../../../explain/request/findingTexts';
import { describeIdentity } from '../../../explain/request/identityLines';
import { listObjectLines, listVersions } from '../../../explain/request/objectLines';
import { listMutatingPlugins, type StageFinding } from '../../../explain/request/stageFindings';
import type { Lang } from '../../../i18n/text';
import type { GateView } from '../../../sim/apiserver/gateView';
import type { RequestTrace } from '../../../sim/apiserver/traceBuilder';
import type { ListingItem, ListingRow } from '../../../viz/kit/listing';
import { describeAuthorizerDecisions, type GateTexts, gateTexts } from './gateTexts';

interface EvidenceOptions {
  readonly lang: Lang;
  readonly showsAllFields?: boolean;
}

const OBJECT_STAGES = ['mutation', 'validation', 'admission', 'storage'];
/** A map or list that is too long for its line. */
const LONG_VALUE = /([[{]).{28,}([\]}])$/;
const MAX_RULES = 3;
const MAX_OBJECT_LINES = 400;

const toCode = (text: string): ListingRow => ({ text, style: 'mono' });
export const toError = (text: string): ListingRow => ({ text, style: 'no', tone: 'fail' });

/** Without a stage, the evidence is the request itself. */
export function describeEvidence(
  trace: RequestTrace,
  step: StageFinding | undefined,
  options: EvidenceOptions,
): ListingItem {
  const [texts, words] = [gateTexts[options.lang], findingTexts[options.lang]];
  const { response, loss, origin } = trace;
  const item = { id: 'evidence', layer: 'request' };
  const rows = loss ? [toError(loss.error), { text: texts.clientError }] : [];
  if (step === undefined) {
    const headers = [
      `${trace.method} ${trace.path}`,
      trace.token && `Authorization: Bearer ${trace.token}`,
      trace.impersonatedUser && `Impersonate-User: ${trace.impersonatedUser}`,
      origin && `Origin: ${origin}`,
    ];
    rows.push(...headers.filter(Boolean).map((text) => ({ ...toCode(text), isOptional: true })));
    return {
      ...item,
      title: words.asSent,
      rows: [...rows, ...listObjectRows(trace, step, options)],
    };
  }
  const { stage, outcome, facts } = step;
  const isStopped = outcome === 'stopped';
  const label = texts.stages[stage];
  const hasObject =
    OBJECT_STAGES.includes(stage) && outcome !== 'ahead' && trace.mutations.length > 0;
  const identity =
    stage === 'authentication' && outcome !== 'ahead'
      ? describeIdentity(trace, options.lang)
      : null;
  if (identity !== null) {
    if (isStopped)
      rows.push(
        toError(trace.identity?.error.replace(/^\[|, verifying certificate .*|\]$/g, '') ?? ''),
      );
    for (const { text, tag, why } of identity.lines)
      rows.push({ ...toCode(text), tag, label: `${why} ${text}`, isCode: true });
    return {
      ...item,
      label,
      rows,
      tag: identity.heading,
      title: isStopped ? words.whyRejected : identity.title,
    };
  }
  if (isStopped)
    rows.push(
      ...(stage === 'validation' && facts.length > 0 ? facts : [response?.message ?? '']).map(
        toError,
      ),
    );
  else if (!hasObject)
    rows.push({ text: step.finding || texts.outcomes[outcome], tone: 'apiserver' });
  if (response !== null && origin !== '')
    rows.push(response.isCorsAllowed ? { text: texts.corsAllowed } : toError(texts.corsBlocked));
  if (hasObject) rows.push(...listObjectRows(trace, step, options));
  else if (stage === 'authorization' && outcome !== 'ahead')
    rows.push(...listPermissionRows(trace, isStopped, options));
  else
    rows.push(...facts.filter((fact) => fact !== step.finding).map(toCode), {
      text: label,
      style: 'quiet',
      isOptional: true,
    });
  const title = hasObject
    ? words.atStage(trace.mutations.at(stage === 'mutation' ? 0 : -1)?.object.kind ?? '')
    : step.name;
  const tag = rows.some((row) => row.tag) ? words.changedBy : '';
  return { ...item, label, rows, tag, title: isStopped ? words.whyRejected : title };
}

function listPermissionRows(
  trace: RequestTrace,
  isDenied: boolean,
  { lang, showsAllFields }: EvidenceOptions,
): ListingRow[] {
  const texts = gateTexts[lang];
  if (trace.bindings.length === 0)
    return describeAuthorizerDecisions(trace, texts).map((text) => ({ text }));
  const bindings = trace.bindings.filter(({ isDecisive, isGeneral }) =>
    isDenied ? showsAllFields || !isGeneral : isDecisive,
  );
  const rows = bindings.flatMap(({ title, rules }) => {
    const shown = showsAllFields
      ? rules
      : rules.slice(0, MAX_RULES).map((rule) => rule.replace(/(: [^,(]+,[^,(]+),[^(]+/, '$1, … '));
    const rest = rules.length > shown.length ? [texts.moreLines(rules.length - shown.length)] : [];
    return [{ text: title, style: 'strong' }, ...[...shown, ...rest].map(toCode)];
  });
  return isDenied ? [{ text: findingTexts[lang].ownBindings(bindings.length) }, ...rows] : rows;
}

function listObjectRows(
  trace: RequestTrace,
  step: StageFinding | undefined,
  { lang, showsAllFields = false }: EvidenceOptions,
): ListingRow[] {
  const words = findingTexts[lang];
  const versions = listVersions(trace, step?.stage);
  const paths =
    step?.stage === 'validation' ? step.facts.map((fact) => fact.split(': ')[0] ?? '') : [];
  const plugins = listMutatingPlugins(trace);
  const earlier = step?.stage === 'mutation' ? [] : ['defaults', ...plugins];
  const minor = plugins.length > 0 ? ['defaults', ...earlier] : earlier;
  const hidden = step?.outcome === 'stopped' ? ['strategy', ...minor] : minor;
  const lines = listObjectLines(versions, {
    paths: [...paths, 'metadata.name'],
    hidden: showsAllFields ? [] : hidden,
    isExpanded: showsAllFields || !step,
  });
  const rows = lines
    .slice(0, MAX_OBJECT_LINES)
    .map(({ path, text, sign, by, isEssential }): ListingRow => {
      const [tag, why] = words.authors[by] ?? [by, by && words.setByPlugin(by)];
      const tone = paths.includes(path) ? 'fail' : by === '' ? undefined : 'apiserver';
      return {
        text: `${sign || ' '} ${showsAllFields ? text : text.replace(LONG_VALUE, '$1…$2')}`,
        label: `${why} ${text.trim().slice(0, 400)}`.trim(),
        style: tone ? 'mono tone' : 'mono',
        isCode: true,
        isOptional: step !== undefined && !isEssential,
        tone,
        tag,
      };
    });
  const isPartial = step && !showsAllFields && versions.some(({ by }) => hidden.includes(by));
  return isPartial ? [...rows, { text: words.omitted, style: 'quiet', isOptional: true }] : rows;
}

/** The stored objects and files that a lesson step talks about. */
export function describeContext(
  gate: GateView,
  show: ReadonlySet<string>,
  texts: GateTexts,
): ListingItem[] {
  const { permissions, quota, pods, tokens, accounts } = gate;
  const toRows = (layer: string, tag: string, lines: readonly string[]): ListingRow[] =>
    show.has(layer) ? lines.map((text) => ({ text, tag, isCode: true })) : [];
  const rows = [
    ...toRows('rights', 'RBAC', permissions.length > 0 ? [permissions.join(' · ')] : []),
    ...toRows('quota', 'ResourceQuota', quota === null ? [] : [texts.quota(pods.length, quota)]),
    ...toRows('names', 'etcd', pods.length > 0 ? [texts.storedNames(pods.join(', '))] : []),
  ];
  const lines = tokens.slice(-3).map(({ token, user }) => `${token},${user}`);
  return [
    { id: 'context', layer: 'stations', title: texts.inCluster, rows },
    {
      id: 'token-file',
      layer: 'file',
      title: texts.file,
      label: texts.fileDescription,
      rows: toRows('file', '', lines),
    },
    ...accounts.map(
      ({ pod, account, path }): ListingItem => ({
        id: `account-${pod}`,
        layer: 'accounts',
        title: `Pod ${pod}`,
        rows: [
          { text: `ServiceAccount ${account}`, tone: 'apiserver' },
          ...(path ? [toCode(`${path}/token`)] : []),
        ],
      }),
    ),
  ].filter((item) => item.rows.length > 0 && show.has(item.layer ?? ''));
}
