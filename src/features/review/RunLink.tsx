import { type ReactNode, useEffect, useState } from 'react';
import { ENGINE, formatLink } from '../../protocols/link/link';
import { toDocument, type Variant } from './questions/topic';

/** Opens a question's run at the time that it asks about. */
export function RunLink({
  question,
  children,
}: {
  readonly question: Variant;
  readonly children: ReactNode;
}) {
  const { experiment, prompt, at = experiment.seconds } = question;
  const [href, setHref] = useState<string>();
  useEffect(() => {
    const route = { kind: 'custom', document: toDocument(experiment, prompt) } as const;
    void formatLink({ route, view: { t: at * 1_000_000, engine: ENGINE } }).then(setHref);
  }, [experiment, prompt, at]);
  return (
    <a className="link" href={href}>
      {children}
    </a>
  );
}
