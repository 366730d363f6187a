/**
 * Reads descriptions from the doc comments of `kubernetes-models`. That package is generated from a
 * running server's OpenAPI document, so it has the texts that the generated client lacks.
 */

import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { ApiDescriptions } from '../../../src/sim/clients/kubectl/cli/descriptions';
import { KIND_VERSIONS } from '../../../src/sim/control-plane/apiserver/kinds';
import { API_TYPES } from '../../../src/sim/kube/api/fieldTypes';

const FIELD_TYPES = API_TYPES as Readonly<Record<string, Record<string, string> | undefined>>;
/** An optional doc comment, followed by the model or by a field with the name of its type. */
const DECLARATION_PATTERN =
  /(?:^ *\/\*\*\n((?: +\*(?: .*)?\n)*) +\*\/\n)?^(?:export (?:interface|declare type) I| {4}"([^"]+)"\??: (?:Array<|\{\n.*: )?(\w+)?)/gm;

/** Empty if the package is not installed. */
export function readModelDescriptions(): ApiDescriptions {
  const descriptions: Record<string, Record<string, string>> = {};
  // The models and fields.json name types differently, so both are walked from each kind.
  const visit = (type: string, file: string | null) => {
    if (file === null || Object.hasOwn(descriptions, type)) return;
    const texts: Record<string, string> = {};
    descriptions[type] = texts;
    const source = readFileSync(file, 'utf8');
    // Only the interface is read, because the class that follows repeats it.
    const [model = ''] = source.split(/^(?:\}|export \{)/m);
    for (const [, comment = '', field = '', fieldModel] of model.matchAll(DECLARATION_PATTERN)) {
      texts[field] ??= toPlainText(comment);
      const importPath = findImportPath(source, fieldModel);
      const elementType = getElementType(type, field);
      // A field of a primitive or arbitrary type has no fields to describe.
      if (importPath === undefined || elementType === undefined || elementType === 'any') continue;
      visit(elementType, findDeclaration(importPath, file));
    }
  };
  for (const { apiVersion, kind, type } of KIND_VERSIONS)
    visit(type, findDeclaration(`kubernetes-models/${apiVersion}/${kind}`));
  return descriptions;
}

/** Removes a doc comment's leading stars, its escapes and its `@deprecated` tag. */
function toPlainText(comment: string): string {
  return comment
    .replace(/^ +\* ?/gm, '')
    .replace(/\\([*/])/g, '$1')
    .replace(/\n(@deprecated\n)?$/, '');
}

function findImportPath(source: string, importedName: string | undefined): string | undefined {
  return new RegExp(`^import \\{ ${importedName} \\} from "(.*)"`, 'm').exec(source)?.[1];
}

/** Returns the name of a field's type in fields.json, without the marks before and after it. */
function getElementType(type: string, field: string): string | undefined {
  return /(\w+)!?$/.exec(FIELD_TYPES[type]?.[field] ?? '')?.[1];
}

/** The packages export only their code, so Node cannot resolve a declaration file. */
function findDeclaration(specifier: string, importer?: string): string | null {
  const folders =
    importer !== undefined && specifier.startsWith('.')
      ? [dirname(importer)]
      : (createRequire(importer ?? import.meta.url).resolve.paths(specifier) ?? []);
  const name = `${specifier.replace(/\.js$/, '')}.d.ts`;
  return folders.map((folder) => join(folder, name)).find((path) => existsSync(path)) ?? null;
}
