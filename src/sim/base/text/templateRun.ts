/** The errors and limits that JSONPath and Go templates share. */

/** An error in parsing or executing a template. */
export class TemplateError {
  constructor(readonly text: string) {}
}
export function throwTemplateError(text: string): never {
  throw new TemplateError(text);
}
export function catchTemplateError<T>(work: () => T): T | TemplateError {
  try {
    return work();
  } catch (error) {
    if (error instanceof TemplateError) return error;
    throw error;
  }
}

/** The state of one evaluation of a JSONPath or a Go template. */
export interface TemplateRun {
  readonly isStrict: boolean;
  stepsLeft: number;
}

/** These limits keep a template, which may come from a link, from stalling the simulation. */
export const MAX_TEMPLATE_STEPS = 400_000;
export const MAX_TEMPLATE_DEPTH = 50;
export const MAX_TEMPLATE_CHARS = 65_536;
/** The cost of visiting a value, as a fraction of a step. */
export const VISIT_STEPS = 0.1;

export function checkTemplateLength({ length }: string): void {
  if (length > MAX_TEMPLATE_CHARS)
    throwTemplateError(`Orrery reads templates of at most ${MAX_TEMPLATE_CHARS} characters`);
}

export function chargeSteps(run: TemplateRun, steps: number): void {
  run.stepsLeft -= steps;
  if (run.stepsLeft < 0) throwLimitError();
}

export function throwLimitError(): never {
  throwTemplateError('Orrery does not follow a template so far');
}
