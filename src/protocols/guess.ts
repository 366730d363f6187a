/** A reader's answer to a lesson question. Each kind of question has its own kind of guess. */
export type Guess =
  | { readonly kind: 'choice'; readonly option: number }
  | { readonly kind: 'entity'; readonly entity: string }
  | { readonly kind: 'order'; readonly order: readonly number[] }
  | { readonly kind: 'number'; readonly value: number };
