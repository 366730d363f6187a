/** `kubectl wait` (kubectl pkg/cmd/wait). */

import { isJsonObject } from '../../kernel/json';
import type { KubeObject } from '../../kube/types';
import { evaluateJsonPath, formatJsonPathResults, parseRelaxedJsonPath } from '../../text/jsonPath';
import { TemplateError } from '../../text/templateRun';
import { createRequestError } from '../errors';
import { resolveExplicitTargets } from './patchHelpers';
import { fatal, type Program, type Shell, sendRequest, sleep } from './program';
import {
  buildTargetPath,
  fetchObjects,
  OUTPUT_FLAGS,
  printResult,
  SELECTION_FLAGS,
} from './resources';
import { watchUntil } from './watchUntil';
import { getDurationFlag, withFlagValidation } from './writeHelpers';

const TIMED_OUT = 'timed out waiting for the condition';
const [SECOND_US, WEEK_US] = [1_000_000, 604_800_000_000];

function createConditionMatcher(expression: string): (object: KubeObject) => boolean {
  const [, type = '', expectedStatus = 'true'] =
    /^([^=]*)(?:=(.*))?$/s.exec(expression.toLowerCase()) ?? [];
  return (object) => {
    const { conditions, observedGeneration } = Object((object as { status?: unknown }).status);
    const condition = (Array.isArray(conditions) ? conditions : [])
      .filter(isJsonObject)
      .find((candidate) => String(candidate.type).toLowerCase() === type);
    // A condition observed for an older generation does not count.
    const conditionGeneration = condition?.observedGeneration ?? observedGeneration;
    if (condition === undefined || conditionGeneration < (object.metadata.generation ?? 0))
      return false;
    return String(condition.status).toLowerCase() === expectedStatus;
  };
}

function createJsonPathMatcher(expression: string): (object: KubeObject) => boolean {
  // Splits at a single `=`; `==` belongs to a filter expression.
  const [field = '', value, extra] = expression.split(/(?<!=)=(?!=)/);
  if (extra !== undefined)
    fatal(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    );
  if (value === '')
    fatal(
      "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
    );
  if (field === '') fatal('jsonpath expression cannot be empty');
  const path = parseRelaxedJsonPath(field);
  if (path instanceof TemplateError) return fatal(path.text);
  return (object) => {
    const results = evaluateJsonPath(path, object);
    if (results instanceof TemplateError) return fatal(results.text);
    const [values = []] = results;
    if (values.length > 1) fatal('given jsonpath expression matches more than one value');
    if (values.length === 0 || value === undefined) return values.length > 0;
    if (typeof values[0] === 'object' && values[0] !== null)
      fatal('jsonpath leads to a nested object or list which is not supported');
    return formatJsonPathResults(values).trim() === value.replace(/^['"]+|['"]+$/g, '').trim();
  };
}

function* runWait(shell: Shell): Program {
  const forArg = shell.getString('for');
  const [isDeletion, isCreation] = ['delete', 'create'].map(
    (keyword) => forArg.toLowerCase() === keyword,
  );
  let isMet = (_: KubeObject) => true;
  if (/^condition=/i.test(forArg))
    isMet = createConditionMatcher(forArg.slice('condition='.length));
  else if (forArg.startsWith('jsonpath='))
    isMet = createJsonPathMatcher(forArg.slice('jsonpath='.length));
  else if (!isDeletion && !isCreation) fatal(`unrecognized condition: ${JSON.stringify(forArg)}`);
  const timeout = shell.hasFlag('timeout') ? getDurationFlag(shell, 'timeout') : 30 * SECOND_US;
  const deadline = shell.now() + (timeout < 0 ? WEEK_US : timeout) / 1_000;
  const targets = yield* resolveExplicitTargets(shell, shell.args);
  for (const target of isCreation ? targets : [])
    for (;;) {
      const response = yield* sendRequest(shell, {
        method: 'GET',
        path: buildTargetPath(shell, target),
      });
      if (response.error !== '' && response.code !== 404) fatal(createRequestError(response));
      if (response.error === '' && (response.body as { items?: [] }).items?.length !== 0) break;
      if (shell.now() >= deadline) fatal(TIMED_OUT);
      yield* sleep(SECOND_US / 2);
    }
  let hasFailed = false;
  const fail: Shell['fail'] = (error) => {
    if (isDeletion && typeof error !== 'string' && error.status?.code === 404) return;
    hasFailed = true;
    shell.fail(error);
  };
  const objects = yield* fetchObjects({ ...shell, fail }, targets);
  if (objects.length === 0 && !isDeletion && !hasFailed) fatal('no matching resources found');
  for (const info of objects) {
    let last = info.object;
    const isDone = yield* watchUntil(shell, info, deadline, (object) => {
      last = object ?? last;
      if (isDeletion) return object?.metadata.uid !== info.object.metadata.uid;
      return object !== null && isMet(object);
    });
    if (isDone) printResult(shell, info.kind, last, 'condition met');
    else if (timeout === 0) shell.fail(`condition not met for ${info.kind.resource}/${info.name}`);
    else shell.fail(`${TIMED_OUT} on ${info.kind.resource}/${info.name}`);
  }
}

export const WAIT_COMMAND = withFlagValidation({
  name: 'wait',
  description: 'Wait until objects are as wanted, are there, or are gone',
  usage: "TYPE/NAME --for=condition=NAME[=VALUE]|jsonpath='{PATH}'[=VALUE]|create|delete",
  flags: {
    ...SELECTION_FLAGS,
    ...OUTPUT_FLAGS,
    'all-namespaces,A': 'switch',
    'field-selector': 'text',
    for: 'text',
    timeout: 'text',
  },
  unmodeledFlags: ['local', 'allow-missing-template-keys'],
  run: runWait,
});
