import { namesOfItems } from '../../../../engine/text/collections.ts'
import { NodeChip } from '../../../../ui/narration/NodeChip.tsx'
import { DataTable } from '../../../../ui/stage/TableView.tsx'
import { RaftLogEntryCell } from '../../components/RaftLogEntryCell.tsx'
import styles from './Figure8.module.css'
import {
  FIGURE8_TRACKED_LOG_ENTRY,
  getTermsOfLogEntries,
  type RaftFigure8PanelModel,
  type RaftFigure8ServerRow,
} from './panelModel.ts'
import {
  describeFigure8EntryStatus,
  FIGURE8_ROLE_LABELS,
  FIGURE8_TRACKED_ENTRY_LABEL,
  formatFigure8Caption,
} from './text.ts'

const formatRow = ({ log, role, commitIndex }: RaftFigure8ServerRow) =>
  `${getTermsOfLogEntries({ log }).join(' ')} (${role === 'follows' ? '' : `${FIGURE8_ROLE_LABELS[role]}, `}commitIndex ${commitIndex})`

interface Figure8PanelProps {
  panel: RaftFigure8PanelModel
  isChosen: boolean
  onChoose(): void
}

/** One panel of the paper's figure, (a) to (e): a button that selects it, and the servers' logs at that point. */
export function RaftFigure8Panel({ panel, isChosen, onChoose }: Figure8PanelProps) {
  const { part, rows, isLost } = panel
  return (
    <div className={styles.panel} data-panel={part} data-lost={isLost}>
      <button type="button" aria-pressed={isChosen} onClick={onChoose}>
        <b>{part}</b> <span>{formatFigure8Caption(panel)}</span>
      </button>
      {rows.map((row) => (
        <div key={row.name} className={styles.row} role="img" aria-label={`${row.name}: ${formatRow(row)}`}>
          <NodeChip address={row.name} tone={row.role === 'down' ? 'down' : row.role === 'leads' ? 'plain' : 'faint'} />
          {row.log.map((entry, i) => (
            <svg key={i} viewBox="0 0 28 22" aria-hidden="true">
              <RaftLogEntryCell
                entry={entry}
                is={i < row.commitIndex ? 'committed' : 'open'}
                x={1}
                y={1}
                width={26}
                height={20}
              />
            </svg>
          ))}
          {row.deleted.length > 0 && <small>was {row.deleted.join(', ')}</small>}
          {row.role !== 'follows' && <em data-role={row.role}>{FIGURE8_ROLE_LABELS[row.role]}</em>}
        </div>
      ))}
      <p>
        Entry {FIGURE8_TRACKED_LOG_ENTRY.index}: {describeFigure8EntryStatus(panel)}
      </p>
    </div>
  )
}

export function RaftFigure8LogTable({ panels }: { panels: readonly RaftFigure8PanelModel[] }) {
  return (
    <DataTable
      caption="The term of each log entry, by panel and server"
      titles={['Panel', ...namesOfItems(panels[0]?.rows ?? []), `Status of ${FIGURE8_TRACKED_ENTRY_LABEL}`]}
      rows={panels.map((panel) => [panel.part, ...panel.rows.map(formatRow), describeFigure8EntryStatus(panel)])}
    />
  )
}
