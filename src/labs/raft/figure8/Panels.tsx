import { NodeChip } from '../../../ui/NodeId.tsx'
import { PlainDataTable } from '../../../ui/TwinTable.tsx'
import { EntryCell } from '../figure/EntryCell.tsx'
import styles from './Figure8.module.css'
import { DISPUTED, type Panel, type Row, termsOf } from './picture.ts'
import { captionOf, ENTRY, fateOf, ROLE_LABELS } from './words.ts'

const rowText = ({ log, role, commitIndex }: Row) =>
  `${termsOf({ log }).join(' ')} (${role === 'follows' ? '' : `${ROLE_LABELS[role]}, `}commitIndex ${commitIndex})`

/** One panel of the figure: a button that selects it, and the logs at the end of that part. */
export function PanelFigure({ panel, isChosen, onChoose }: { panel: Panel; isChosen: boolean; onChoose(): void }) {
  const { part, rows, isLost } = panel
  return (
    <div className={styles.panel} data-panel={part} data-lost={isLost}>
      <button type="button" aria-pressed={isChosen} onClick={onChoose}>
        <b>{part}</b> <span>{captionOf(panel)}</span>
      </button>
      {rows.map((row) => (
        <div key={row.name} className={styles.row} role="img" aria-label={`${row.name}: ${rowText(row)}`}>
          <NodeChip address={row.name} tone={row.role === 'down' ? 'down' : row.role === 'leads' ? 'plain' : 'faint'} />
          {row.log.map((entry, i) => (
            <svg key={i} viewBox="0 0 28 22" aria-hidden="true">
              <EntryCell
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
          {row.role !== 'follows' && <em data-role={row.role}>{ROLE_LABELS[row.role]}</em>}
        </div>
      ))}
      <p>
        Entry {DISPUTED.index}: {fateOf(panel)}
      </p>
    </div>
  )
}

export function PanelTable({ panels }: { panels: readonly Panel[] }) {
  return (
    <PlainDataTable
      caption="The term of each log entry, by panel and server"
      titles={['Panel', ...(panels[0]?.rows ?? []).map(({ name }) => name), `Status of ${ENTRY}`]}
      rows={panels.map((panel) => [panel.part, ...panel.rows.map(rowText), fateOf(panel)])}
    />
  )
}
