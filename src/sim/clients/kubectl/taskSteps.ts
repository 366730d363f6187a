/**
 * The type of a kubectl task, and the steps that tasks share: send a request, check its response
 * and name an object in the output.
 */

import type { Micros } from '../../base/kernel/types';
import type { Kind } from '../../control-plane/apiserver/kinds/kind';
import { getApiGroup } from '../../kube/api/api';
import type { RequestOptions } from '../../kube/client/apiClient';
import { createRequestError, type KubectlError } from './errors';
import type { RequestResult } from './types';

/**
 * A task is a generator that yields effects and resumes with their results. The generator is not
 * part of the state: it can be replayed from the start with all results so far.
 */
export type KubectlTask = Generator<TaskEffect, void, RequestResult>;

export type TaskEffect =
  | RequestEffect
  /** `isEndless`: the command polls until it is interrupted. */
  | { readonly kind: 'pause'; readonly after: Micros; readonly isEndless?: true };

export interface RequestEffect {
  /** `open` starts a watch and closes the previous one. `deletion` watches until the object is gone. */
  readonly kind: 'request' | 'open' | 'deletion';
  readonly request: RequestOptions;
}

/** A task's output. */
export interface TaskTerminal {
  /** The lines printed by the command's earlier tasks. */
  readonly printed: readonly string[];
  print(line: string): void;
  fail(error: KubectlError): void;
}

export function* requestApi(
  request: RequestOptions,
): Generator<TaskEffect, RequestResult, RequestResult> {
  return yield { kind: 'request', request };
}

export function buildWriteParams(manager: string): string {
  return `fieldManager=${encodeURIComponent(manager)}&fieldValidation=Strict`;
}

export const STRATEGIC_PATCH_HEADERS = { 'content-type': 'application/strategic-merge-patch+json' };

/** Prints the response's warnings, reports its error, and returns whether it succeeded. */
export function checkResponse(
  terminal: TaskTerminal,
  response: RequestResult,
  context = '',
): boolean {
  for (const warning of response.warnings) terminal.print(`Warning: ${warning}`);
  if (response.error !== '') terminal.fail(createRequestError(response, context));
  return response.error === '';
}

/** For example `deployment.apps`. */
export function formatQualifiedKind(kind: Kind): string {
  const group = getApiGroup(kind.apiVersion);
  return group === '' ? kind.singular : `${kind.singular}.${group}`;
}

/** For example `deployment.apps/web`. */
export function formatObjectName(kind: Kind, name: string): string {
  return `${formatQualifiedKind(kind)}/${name}`;
}
