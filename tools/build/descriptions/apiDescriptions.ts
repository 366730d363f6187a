/**
 * The Kubernetes API's descriptions of types and fields. They are not ours, so they are read from
 * two packages. The simulation imports this file as `#api-descriptions`, and the page gets its value
 * from `tools/build/viteScenarios.ts`.
 */

import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { ApiDescriptions } from '../../../src/sim/clients/kubectl/cli/descriptions';
import facts from '../../../src/sim/clients/kubectl/cli/explainFacts.json' with { type: 'json' };
import { API_TYPES } from '../../../src/sim/kube/api/fieldTypes';
import { listClientModelNames } from './clientModels';
import { readModelDescriptions } from './modelDescriptions';

/** The client describes a field of one of these types with the text of the type. */
const TYPE_TEXT_PATTERN = /^(IntOrString is a type|MicroTime is version|JSON\w* represents)/;
/** Splits a description from the list of enum values that may follow it. */
const ENUM_VALUES_PATTERN = /^(.*?)(\n+Possible enum values:.*)?$/s;
/** The offsets at which the client has replaced a line break with a space, by `Type.field`. */
const LINE_BREAKS: Readonly<Record<string, readonly number[] | undefined>> = facts.lineBreaks;
const CLIENT_PACKAGE = '@kubernetes/client-node';
/** A doc comment, followed by the class or by a field's name. The client writes `from` as `_from`. */
const COMMENT_PATTERN =
  /\/\*\*\n((?:(?!\*\/\n)[\s\S])*)\*\/\n(?:export declare class| {4}'_?([^']+)')/g;

/** Empty if the packages are not installed. */
export const API_DESCRIPTIONS = mergeDescriptions(
  readClientDescriptions(),
  readModelDescriptions(),
);

/**
 * The client is of the served release, so its text wins. The models are of an earlier one, and add the
 * fields that hold one object and the explanations of enum values.
 */
function mergeDescriptions(client: ApiDescriptions, models: ApiDescriptions): ApiDescriptions {
  const merged: Record<string, Record<string, string>> = {};
  for (const type of Object.keys({ ...client, ...models })) {
    const texts = { ...client[type] };
    for (const [field, text] of Object.entries(models[type] ?? {})) {
      // The key '' holds the description of the type itself.
      const isServed = field === '' || Object.hasOwn(API_TYPES[type] ?? {}, field);
      if (!isServed) continue;
      texts[field] = mergeTexts(texts[field] ?? '', text);
    }
    merged[type] = texts;
  }
  return merged;
}

function mergeTexts(clientText: string, modelText: string): string {
  const [, modelDescription = '', enumValues = ''] = ENUM_VALUES_PATTERN.exec(modelText) ?? [];
  // The client has mangled white space, backslashes and comment marks, so the same text is better
  // taken from the models.
  const normalize = (text: string) => text.replace(/[\s\\_]/g, '');
  const prefersModel =
    clientText === '' ||
    normalize(clientText) === normalize(modelDescription) ||
    TYPE_TEXT_PATTERN.test(clientText);
  return (prefersModel ? modelDescription : clientText) + enumValues;
}

function readClientDescriptions(): ApiDescriptions {
  const folder = findModelFolder();
  if (folder === null) return {};
  return Object.fromEntries(
    Object.keys(API_TYPES).flatMap((type) => {
      const file = listClientModelNames(type)
        .map((model) => join(folder, `${model}.d.ts`))
        .find((path) => existsSync(path));
      return file === undefined ? [] : [[type, parseComments(type, readFileSync(file, 'utf8'))]];
    }),
  );
}

/** Reads a `.d.ts` file's comments, without their leading stars and the escapes of quotes. */
function parseComments(type: string, declaration: string): ApiDescriptions[string] {
  return Object.fromEntries(
    [...declaration.matchAll(COMMENT_PATTERN)].map(([, comment = '', field = '']) => [
      field,
      comment
        .replace(/^\s*\* ?/gm, '')
        .replaceAll(/\\+(["'])/g, '$1')
        .trim()
        .replace(/ /g, (space, offset) =>
          LINE_BREAKS[`${type}.${field}`]?.includes(offset) ? '\n' : space,
        ),
    ]),
  );
}

function findModelFolder(): string | null {
  try {
    return join(dirname(createRequire(import.meta.url).resolve(CLIENT_PACKAGE)), 'gen/models');
  } catch {
    return null;
  }
}
