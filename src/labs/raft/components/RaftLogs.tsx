import type { Address } from '../../../engine/kernel/role.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import { getVisibleLogIndices, type RaftLayout } from '../layout/raftLayout.ts'
import type { RaftServerViewModel } from '../model/raftViewModel.ts'
import { formatRaftStateMachine } from '../model/text.ts'
import styles from './figure.module.css'
import { RaftLogEntryCell } from './RaftLogEntryCell.tsx'

interface RowProps {
  readonly server: RaftServerViewModel
  readonly layout: RaftLayout
  readonly indices: readonly number[]
  /** The index of the entry that counts toward a leader's majority. */
  readonly countedIndex: number | undefined
}

interface RaftLogsProps extends RaftViewModelAndLayoutProps {
  focusedServer?: Address | undefined
}

/** Draws each server's card with its log, aligned by index. If the logs are too long, the end of the log of
 * `focusedServer` stays visible.
 */
export function RaftLogs({ model, layout, focusedServer, majorities: [majority], toggles: { logs } }: RaftLogsProps) {
  const { servers } = model
  const { x, cell, top, rowHeight, cardHeight } = layout
  const indices = getVisibleLogIndices(layout, findByName(servers, focusedServer)?.log.length ?? model.longestLogLength)
  const every = Math.ceil((9 * String(indices.at(-1)).length + 3) / cell.width)
  return (
    <>
      {indices.map(
        (index, i) =>
          logs &&
          i % every === 0 && (
            <text
              key={index}
              className={index === majority?.index ? styles.asked : undefined}
              x={x.logs + (i + 0.5) * cell.width - 1}
              y={top - 7}
              textAnchor="middle"
            >
              {i === 0 && cell.width > 76 ? `Log index ${index}` : index}
            </text>
          ),
      )}
      {servers.map((server, row) => (
        <g
          key={server.name}
          transform={`translate(0 ${top + (row + 0.5) * rowHeight})`}
          data-log={server.name}
          data-active={server.name === model.frame.last?.node || undefined}
          data-down={!server.isUp || undefined}
        >
          <rect
            className={styles.card}
            x={x.cards}
            y={-cardHeight / 2}
            width={x.cardsEnd - x.cards}
            height={cardHeight}
            rx={9}
          />
          {logs && (
            <g className={styles.log} transform={`translate(0 ${cell.y})`}>
              <Entries
                server={server}
                layout={layout}
                indices={indices}
                countedIndex={majority?.counted.includes(server.name) ? majority.index : undefined}
              />
            </g>
          )}
        </g>
      ))}
    </>
  )
}

function Entries({
  server: { s, log, unchangedCount, deleted, committedBefore },
  layout: { x, cell },
  indices,
  countedIndex,
}: RowProps) {
  const hidden = (indices[0] as number) - 1
  const endOf = (index: number) => x.logs + clamp(index - hidden, 0, indices.length) * cell.width
  const gap = cell.width < 24 ? 2 : 4
  const y = -cell.height / 2
  const saved = s.snapshot.lastIncludedIndex
  const savedWidth = endOf(saved) - x.logs - gap
  const bar = (after: number, className: string | undefined) =>
    endOf(s.commitIndex) > endOf(after) && (
      <path className={className} d={`M${endOf(after)} ${cell.height / 2 + 3.5}H${endOf(s.commitIndex) - gap}`} />
    )
  return (
    <>
      {savedWidth > 0 && (
        <g data-snapshot={saved}>
          <rect className={styles.snapshot} x={x.logs} y={y} width={savedWidth} height={cell.height} rx={5} />
          <text className={styles.asked} x={x.logs + savedWidth / 2} y={3.5} textAnchor="middle">
            {[`snapshot: ${formatRaftStateMachine({ ...s, machine: s.snapshot.machine })}`, 'snapshot', 'S'].find(
              (text) => estimateTextWidth(text, 13) < savedWidth - 4,
            )}
          </text>
        </g>
      )}
      {indices
        .filter((index) => index > saved)
        .map((index) => {
          const [entry, deletedEntry] = [log[index - 1], deleted[index - 1 - unchangedCount]]
          // If the last step overwrote an entry, the old entry and the new entry are drawn in the same cell.
          const box = {
            x: endOf(index - 1),
            y,
            width: cell.width - gap,
            height: entry && deletedEntry ? Math.max(14, cell.height / 2) : cell.height,
          }
          return (
            <g key={index}>
              {deletedEntry && (
                <RaftLogEntryCell {...box} y={entry ? -box.height : y} entry={deletedEntry} is="deleted" />
              )}
              {entry && (
                <RaftLogEntryCell
                  {...box}
                  y={deletedEntry ? 0 : y}
                  entry={entry}
                  is={index <= s.commitIndex ? 'committed' : 'open'}
                  isNew={index > unchangedCount}
                  isCounted={index === countedIndex}
                />
              )}
            </g>
          )
        })}
      {bar(0, styles.committed)}
      {bar(committedBefore, styles.justCommitted)}
      {log.length > hidden + indices.length && (
        <text x={endOf(log.length)} y={3.5}>
          ›
        </text>
      )}
    </>
  )
}
