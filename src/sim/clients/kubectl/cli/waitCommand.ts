/** `kubectl wait` (kubectl pkg/cmd/wait). */

import { isJsonObject } from '../../../base/kernel/json';
import {
  evaluateJsonPath,
  formatJsonPathResults,
  parseRelaxedJsonPath,
} from '../../../base/text/jsonPath';
import { TemplateError } from '../../../base/text/templateRun';
import type { KubeObject } from '../../../kube/api/types';
import { createRequestError } from '../errors';
import { resolveExplicitTargets } from './patchHelpers';
import { fatal, type Program, type Shell, sendRequest, sleep } from './program';
import {
  buildTargetPath,
  fetchObjects,
  OUTPUT_FLAGS,
  printResult,
  type ResourceInfo,
  type ResourceTarget,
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

/** One `--for`: the object is gone, is there, or is there and passes a test. */
type WaitCondition = 'delete' | 'create' | ((object: KubeObject) => boolean);

function parseCondition(text: string): WaitCondition {
  const keyword = text.toLowerCase();
  if (keyword === 'delete' || keyword === 'create') return keyword;
  if (/^condition=/i.test(text)) return createConditionMatcher(text.slice('condition='.length));
  if (text.startsWith('jsonpath=')) return createJsonPathMatcher(text.slice('jsonpath='.length));
  return fatal(`unrecognized condition: ${JSON.stringify(text)}`);
}

function parseConditions(shell: Shell): WaitCondition[] {
  if (!shell.hasChange('kubectlWaitsForAll')) return [parseCondition(shell.getString('for'))];
  if (!shell.hasFlag('for')) fatal('unrecognized condition: []');
  return shell.getStrings('for').map(parseCondition);
}

function* waitForCreation(shell: Shell, target: ResourceTarget, deadline: number): Program {
  for (;;) {
    const response = yield* sendRequest(shell, {
      method: 'GET',
      path: buildTargetPath(shell, target),
    });
    if (response.error !== '' && response.code !== 404) fatal(createRequestError(response));
    if (response.error === '' && (response.body as { items?: [] }).items?.length !== 0) return;
    if (shell.now() >= deadline) fatal(TIMED_OUT);
    yield* sleep(SECOND_US / 2);
  }
}

/** Prints the object once it meets the condition. Returns false at the deadline. */
function* waitForCondition(
  shell: Shell,
  info: ResourceInfo,
  condition: WaitCondition,
  deadline: number,
): Program<boolean> {
  let last = info.object;
  const isMet = yield* watchUntil(shell, info, deadline, (object) => {
    last = object ?? last;
    if (condition === 'delete') return object?.metadata.uid !== info.object.metadata.uid;
    return object !== null && (condition === 'create' || condition(object));
  });
  if (isMet) printResult(shell, info.kind, last, 'condition met');
  return isMet;
}

function* runWait(shell: Shell): Program {
  const conditions = parseConditions(shell);
  const isDeletion = conditions.includes('delete');
  const timeout = shell.hasFlag('timeout') ? getDurationFlag(shell, 'timeout') : 30 * SECOND_US;
  const deadline = shell.now() + (timeout < 0 ? WEEK_US : timeout) / 1_000;
  const targets = yield* resolveExplicitTargets(shell, shell.args);
  if (conditions.includes('create'))
    for (const target of targets) yield* waitForCreation(shell, target, deadline);
  let hasFailed = false;
  const fail: Shell['fail'] = (error) => {
    if (isDeletion && typeof error !== 'string' && error.status?.code === 404) return;
    hasFailed = true;
    shell.fail(error);
  };
  const objects = yield* fetchObjects({ ...shell, fail }, targets);
  if (objects.length === 0 && !isDeletion && !hasFailed) fatal('no matching resources found');
  for (const info of objects)
    for (const condition of conditions) {
      if (yield* waitForCondition(shell, info, condition, deadline)) continue;
      const name = `${info.kind.resource}/${info.name}`;
      shell.fail(timeout === 0 ? `condition not met for ${name}` : `${TIMED_OUT} on ${name}`);
      break;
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
