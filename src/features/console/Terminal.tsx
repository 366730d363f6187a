import ConsoleDock from './ConsoleDock';

export default function Terminal() {
  return <ConsoleDock layout="study" />;
}
