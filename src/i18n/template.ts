/**
 * Fills text templates. `{name}` inserts a value, `{name:을/를}` adds the Korean particle that fits
 * it, and `[one|many]` chooses by a count. A value is never read as a template.
 */

export type TemplatePart =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'value'; readonly text: string; readonly name: string }
  | { readonly kind: 'missing'; readonly name: string };

type TemplateValues = Readonly<Record<string, string | number | undefined>>;

interface TemplateOptions {
  /** Without a count, brackets are ordinary text, as they must be in users' documents. */
  readonly count?: number;
  /** Usually `chooseParticle`. The caller passes it, so that only its users load Korean grammar. */
  readonly chooseParticle?: (text: string, pair: string, name: string) => string;
}

/** The names of the values that a template inserts. */
export type Placeholder<Template extends string> =
  Template extends `${string}{${infer Inside}}${infer Rest}`
    ? (Inside extends `${infer Name}:${string}` ? Name : Inside) | Placeholder<Rest>
    : never;

const PLURAL = /\[([^|[\]]*)\|([^[\]]*)\]/g;
const PLACEHOLDER = /\{(\w+)(?::([^}]*))?\}/g;

export function fillTemplate(
  template: string,
  values: TemplateValues,
  { count, chooseParticle }: TemplateOptions = {},
): TemplatePart[] {
  const chosen =
    count === undefined ? template : template.replace(PLURAL, count === 1 ? '$1' : '$2');
  const parts: TemplatePart[] = [];
  const addText = (text: string): void => {
    if (text !== '') parts.push({ kind: 'text', text });
  };
  let end = 0;
  for (const match of chosen.matchAll(PLACEHOLDER)) {
    const [whole, name = '', pair] = match;
    addText(chosen.slice(end, match.index));
    end = match.index + whole.length;
    const value = Object.hasOwn(values, name) ? values[name] : undefined;
    if (value === undefined) {
      parts.push({ kind: 'missing', name });
      continue;
    }
    parts.push({ kind: 'value', text: String(value), name });
    if (pair && chooseParticle) addText(chooseParticle(String(value), pair, name));
  }
  addText(chosen.slice(end));
  return parts;
}

/** Like `fillTemplate`, as plain text. A missing value is left out. */
export function formatTemplate(
  template: string,
  values: TemplateValues,
  options?: TemplateOptions,
): string {
  return fillTemplate(template, values, options)
    .map((part) => (part.kind === 'missing' ? '' : part.text))
    .join('');
}
