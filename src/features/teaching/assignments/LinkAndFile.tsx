import { LinkField } from '../../../components/LinkField';
import { saveFile } from '../../../components/saveFile';
import { useAsync } from '../../../hooks/useAsync';
import { useCopy } from '../../../hooks/useCopy';
import { useOrrery } from '../../../hooks/useOrrery';
import type { Assignment, HandIn } from '../../../protocols/assignment/formats';
import { encodePayload } from '../../../protocols/link/link';
import { getLinkReach, isLocalUrl } from '../../session/links/sharedLink';
import { useAssignmentTexts } from './assignmentTexts';

/** Offers an assignment or a hand-in in its two forms. `name` begins the name of the file. */
export function LinkAndFile({
  value,
  name,
}: {
  readonly value: Assignment | HandIn;
  readonly name: string;
}) {
  const { address } = useOrrery();
  const texts = useAssignmentTexts();
  const [copyState, copy] = useCopy();
  const kind = value.orrery;
  const { data: url = '', isStale } = useAsync(
    async () =>
      address.toUrl({
        route: { kind: value.orrery, payload: await encodePayload(value) },
        view: {},
      }),
    [address, value],
    { keepsPrevious: true },
  );
  function download(): void {
    const content = kind === 'assignment' ? { ...value, site: url.replace(/#.*/, '') } : value;
    const json = `${JSON.stringify(content, null, 2)}\n`;
    saveFile(`${toFileName(name)}.${kind}.json`, json, 'application/json');
  }
  return (
    <div className="assignment-link">
      <LinkField className="mono" aria-label={texts.link} value={url} />
      <button
        type="button"
        className="btn primary"
        aria-live="polite"
        disabled={isStale}
        onClick={() => copy(url)}
      >
        {copyState === 'copied' ? texts.copied : texts.copyLink}
      </button>
      <button type="button" className="btn" disabled={url === ''} onClick={download}>
        {texts.download}
      </button>
      {copyState === 'failed' && <p role="alert">{texts.copyFailed}</p>}
      {getLinkReach(url.length) !== 'everywhere' && <p>{texts.longLink(url.length)}</p>}
      {kind === 'assignment' && isLocalUrl(url) && <p>{texts.localLink}</p>}
    </div>
  );
}

export function toFileName(name: string): string {
  return name.replace(/[^\p{L}\p{N}]+/gu, '-').replace(/^-|-$/g, '') || 'orrery';
}
