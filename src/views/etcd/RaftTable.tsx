import '../cards/dataTable.css';
import { TableHead } from '../../components/TableHead';
import { getAppearanceLabel, getMemberAppearance } from './memberDescription';
import type { RaftTexts } from './raftTexts';
import { formatWholeMillis, getShownName, type RaftWorld } from './raftWorld';

/** Table view of the Raft members, for screen readers and for copying. */
export default function RaftTable({
  world,
  now,
  texts,
  onSelect,
}: {
  world: RaftWorld;
  now: number;
  texts: RaftTexts;
  onSelect: (id: string) => void;
}) {
  return (
    <table className="data-table" aria-label={texts.ring}>
      <TableHead columns={texts.columns} />
      <tbody>
        {world.members.map((member) => (
          <tr key={member.id} data-entity={member.id} data-state={getMemberAppearance(member)}>
            <th scope="row">
              <button type="button" onClick={() => onSelect(member.id)}>
                {member.givenName ?? member.name}
              </button>
            </th>
            <td>{getAppearanceLabel(getMemberAppearance(member), texts)}</td>
            <td>{member.term}</td>
            <td>{getShownName(world, member.vote ?? '–')}</td>
            <td>{getShownName(world, member.lead ?? '–')}</td>
            <td>{member.commit}</td>
            <td>{member.applied}</td>
            <td>{member.last}</td>
            <td>{member.timer === null ? '–' : formatWholeMillis(member.timer.dueAt - now)}</td>
            <td>
              {member.log
                .slice(-8)
                .map(({ index, term }) => `${index}:${term}`)
                .join(' ')}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
