/** Generates requests whose selectors and query parameters are assembled from valid and mistaken parts. */

import { findSample, pickSample } from '../kubernetes/manifests';
import type { Random } from '../random';
import { locate } from './generate';
import type { HttpStep } from './step';

const STEP_COUNT = 60;
const ODD_WORDS = `web* app:web -a a_ a/b/c /a a/ A.b/c é 웹 "web" 'a' a\\b a;b a&&b $x in notin constructor
  1 -1 +1 1.5 007 9223372036854775808 ${'x'.repeat(63)} ${'x'.repeat(64)}`;
const SYMBOLS = [...'=!(),<> \t\u00a0\0', '==', '!=', '>=', ',,', ' in ', ' b'];

function mutate(random: Random, text: string): string {
  if (random.chance(0.75)) return text;
  const at = random.integer(0, text.length);
  return (
    text.slice(0, at) +
    (random.chance(0.7) ? random.pick(SYMBOLS) + text.slice(at) : text.slice(at + 1))
  );
}

function generateLabelSelector(random: Random): string {
  const word = (usual: string) => random.word(random.chance(0.85) ? usual : ODD_WORDS);
  const value = () => (random.chance(0.15) ? '' : word('web api 3 front'));
  const terms = random.list(1, 2, () => {
    const key = word('app app tier example.com/rank');
    return random.weighted([
      [1, random.pick([key, `!${key}`])],
      [3, `${key}${random.pick(['=', '==', '!=', ' = ', '>', '<'])}${value()}`],
      [2, `${key} ${random.word('in notin')} (${random.list(0, 4, value)})`],
    ]);
  });
  return mutate(random, terms.join());
}

const FIELDS = `status.phase spec.nodeName spec.host spec.restartPolicy spec.schedulerName spec.hostNetwork
  spec.serviceAccountName status.podIP status.podIPs status.nominatedNodeName spec.unschedulable type
  spec.type spec.clusterIP status.replicas status.successful spec.signerName reason source name
  involvedObject.kind regarding.kind reportingComponent spec.driver metadata.labels.app metadata.uid "a"`;

function generateFieldSelector(random: Random): string {
  const terms = random.list(
    1,
    2,
    () =>
      random.word(random.chance(0.5) ? 'metadata.name metadata.namespace' : FIELDS) +
      random.word('= = == !=') +
      random.pick(['', ...'web default Pending false 0 a\\,b a\\b a/b .. web*'.split(' ')]),
  );
  return mutate(random, terms.join());
}

export function generateSelectors(random: Random): HttpStep[] {
  const subjects = [findSample('Pod'), ...random.list(5, 5, () => pickSample(random))]
    .filter(({ name, resource }) => name !== '' && resource !== 'widgets')
    .map((sample) => locate(sample, 'default', sample.name));
  return [
    ...subjects.map(({ collection, sample }) => ({
      method: 'POST',
      path: collection,
      body: sample.manifest,
    })),
    ...random.list(STEP_COUNT, STEP_COUNT, () => {
      const { collection, sample } = random.pick(subjects);
      const query = new URLSearchParams(
        random.chance(0.6)
          ? { labelSelector: generateLabelSelector(random) }
          : { fieldSelector: generateFieldSelector(random) },
      );
      // The server's own objects, which are cluster-scoped, are the subject of the `http` target.
      if (!sample.isNamespaced)
        query.append(
          ...((query.has('labelSelector')
            ? ['fieldSelector', `metadata.name=${sample.name}`]
            : ['labelSelector', 'app']) as [string, string]),
        );
      return random.chance(0.85)
        ? { method: 'GET', path: `${collection}?${query}` }
        : { method: 'DELETE', path: `${collection}?${query}&dryRun=All` };
    }),
  ];
}

const INTEGERS = '0 1 5 -1 %2B2 1.5 1e3 0x1 ten %201 9223372036854775808';
const BOOLEANS = 'true false 0 1 False no';
const VALUES: Readonly<Record<string, string>> = {
  dryRun: 'All All all true All,All',
  fieldManager: `me a%20b a%09b %C3%A9%00 a%C2%A0b ${'m'.repeat(129)} ${'%ED%95%9C'.repeat(43)}`,
  fieldValidation: 'Strict Warn Ignore strict true',
  propagationPolicy: 'Foreground Background Orphan orphan nil',
  resourceVersion: '0 0 00 abc -1 1.0 %2B1 18446744073709551616',
  resourceVersionMatch: 'Exact NotOlderThan exact',
  continue: 'abc e30 bnVsbA %3D W10',
  timeout: '30s 1m 0 30 soon 1d 1.5h',
  includeObject: 'None Object Metadata All',
  labelSelector: 'app app%3Dweb*',
  fieldSelector: 'metadata.name%3Dweb a%3Db a',
  container: 'web absent',
  sinceTime: '2025-01-01T00:00:00Z 2025-01-01 yesterday',
  stream: 'All Stdout both',
  uid: 'wrong',
};
const LIST =
  'limit timeoutSeconds resourceVersion resourceVersionMatch continue sendInitialEvents allowWatchBookmarks labelSelector fieldSelector includeObject';
const WRITE = 'dryRun fieldManager fieldValidation force includeObject';
const DELETE =
  'dryRun gracePeriodSeconds propagationPolicy orphanDependents uid ignoreStoreReadErrorWithClusterBreakingPotential';
const LOG =
  'container follow previous sinceSeconds sinceTime timestamps tailLines limitBytes stream';

function generateParameter(random: Random, names: string): string {
  const name = random.word(
    random.chance(0.85) ? `${names} timeout pretty` : `${LIST} ${WRITE} ${DELETE} export`,
  );
  const values = VALUES[name] ?? (/^limit|Seconds$|Lines$/.test(name) ? INTEGERS : BOOLEANS);
  return `${name}=${random.chance(0.1) ? '' : random.word(values)}`;
}

export function generateParameters(random: Random): HttpStep[] {
  const sample = findSample(random.word('Pod Pod ConfigMap Deployment Secret'));
  const { collection, object } = locate(sample, 'default', sample.name);
  const create = { method: 'POST', path: collection, body: sample.manifest };
  const patch = (path: string, type: string, body: object) => ({
    method: 'PATCH',
    path,
    body,
    headers: { 'content-type': `application/${type}` },
  });
  const requests: (readonly [HttpStep, string])[] = [
    [create, WRITE],
    [{ method: 'GET', path: collection }, LIST],
    [{ method: 'GET', path: collection }, LIST],
    [{ method: 'GET', path: object }, 'resourceVersion includeObject watch'],
    [{ ...create, method: 'PUT', path: object, edits: [] }, WRITE],
    [patch(object, 'apply-patch+yaml', sample.manifest), `${WRITE} fieldManager`],
    [patch(object + random.pick(['', '/status', '/scale']), 'merge-patch+json', {}), WRITE],
    [{ method: 'DELETE', path: object }, DELETE],
    [{ method: 'DELETE', path: collection }, `${DELETE} ${LIST} watch`],
  ];
  if (sample.resource === 'pods')
    requests.push(
      [{ method: 'GET', path: `${object}/log` }, LOG],
      [{ method: 'GET', path: `${object}/log` }, LOG],
      [
        {
          method: 'POST',
          path: `${object}/eviction`,
          body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: sample.name } },
        },
        WRITE,
      ],
    );
  const steps = random.list(STEP_COUNT, STEP_COUNT, (): HttpStep[] => {
    const [request, names] = random.pick(requests);
    const query = random.list(1, 3, () => generateParameter(random, names)).join('&');
    const asTable = request.method === 'GET' && names !== LOG && random.chance(0.3);
    const step = {
      ...request,
      object,
      path: `${request.path}?${query}`,
      ...(asTable && { headers: { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' } }),
    };
    return request.method === 'DELETE' && random.chance(0.5) ? [step, create] : [step];
  });
  return [create, ...steps.flat()];
}
