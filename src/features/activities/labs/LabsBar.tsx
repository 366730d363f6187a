import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import '../../../viz/kit/kit.css';
import './labs.css';
import { type ReactNode, useEffect } from 'react';
import { useOrrery } from '../../../hooks/useOrrery';
import { Notice } from '../../session/notices/Notice';
import { Header } from '../../stage/Header';
import { SettingsGroups } from '../../stage/SettingsGroups';

interface Props {
  readonly back?: { readonly link: string; readonly text: string } | undefined;
  /** The window's title. */
  readonly title: string;
  /** For a page that has no heading below the header. */
  readonly heading?: string | undefined;
  readonly share?: ReactNode;
  readonly more?: ReactNode;
  /** For a page with an `ActivityFrame`. */
  readonly isCalm?: boolean;
  readonly children?: ReactNode;
}

/** The header of every lab page, and the notices below it. */
export function LabsBar({ back, title, heading, share, more, isCalm, children }: Props) {
  const { store } = useOrrery();
  useEffect(() => {
    // The app resets the title whenever its store changes.
    const setTitle = () => {
      document.title = `${title} · Orrery`;
    };
    setTitle();
    const { page } = store.getState().place;
    return store.subscribe(({ place }) => place.page === page && setTitle());
  }, [store, title]);
  return (
    <>
      <Header
        title={heading ?? null}
        back={back && { href: back.link, text: back.text }}
        share={share}
        more={more}
        settings={<SettingsGroups />}
        isCalm={isCalm}
      >
        <div className="labs-bar-middle">{children}</div>
      </Header>
      <Notice />
    </>
  );
}
