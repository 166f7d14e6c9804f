import type { Address } from '../../../engine/kernel/role.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import { getVisibleLogIndices, type RaftLayout } from '../layout/raftLayout.ts'
import type { RaftServerViewModel } from '../model/raftViewModel.ts'
import { describeProgressToMajority, formatRaftServerStatus, formatRaftStateMachine } from '../model/text.ts'
import styles from './figure.module.css'
import { RaftLogEntryCell } from './RaftLogEntryCell.tsx'

interface RowProps {
  readonly server: RaftServerViewModel
  readonly layout: RaftLayout
  readonly indices: readonly number[]
}

interface RaftLogsProps extends RaftViewModelAndLayoutProps {
  focusedServer?: Address | undefined
}

/**
 * Draws the logs in rows, aligned by index. If they are too long, the end of the log of `focusedServer` stays visible.
 */
export function RaftLogs({ model, layout, focusedServer }: RaftLogsProps) {
  const { servers } = model
  const { x, cell, top, rowHeight } = layout
  const indices = getVisibleLogIndices(
    layout,
    servers.find(({ name }) => name === focusedServer)?.log.length ?? model.longestLogLength,
  )
  const every = Math.ceil((9 * String(indices.at(-1)).length + 3) / cell.width)
  return (
    <>
      {indices.map(
        (index, i) =>
          i % every === 0 && (
            <text key={index} x={x.logs + (i + 0.5) * cell.width - 1} y={top - 7} textAnchor="middle">
              {i === 0 && cell.width > 60 ? `index ${index}` : index}
            </text>
          ),
      )}
      {servers.map((server, row) => {
        const counted = x.counts === undefined ? undefined : describeProgressToMajority(server, model)
        return (
          <g key={server.name} transform={`translate(0 ${top + (row + 0.5) * rowHeight})`} data-log={server.name}>
            <RowHeader server={server} layout={layout} />
            <Entries server={server} layout={layout} indices={indices} />
            {counted && (
              <g transform={`translate(${x.counts} 0)`} data-count>
                <text className={styles.strong} y={-2} fontSize={server.configuration.old || rowHeight < 40 ? 13 : 22}>
                  {counted.count}
                </text>
                <text y={15}>{counted.of}</text>
              </g>
            )}
          </g>
        )
      })}
    </>
  )
}

function RowHeader({ server, layout: { x, rowHeight, isNarrow } }: Omit<RowProps, 'indices'>) {
  const headerWidth = x.logs - x.heads - 2
  const term = `${isNarrow && server.s.currentTerm > 9 ? 't' : 'term '}${server.s.currentTerm}`
  const hasRole = rowHeight >= 30
  return (
    <g transform={`translate(${x.heads} 0)`}>
      <text y={hasRole ? -3 : 4.5}>
        <tspan className={styles.strong}>
          {truncateTextToWidth(server.name, headerWidth - estimateTextWidth(term, 13), 13)}
        </tspan>{' '}
        {term}
      </text>
      {hasRole && (
        <text
          y={12}
          className={server.isUp ? (server.s.role === 'follower' ? styles.quiet : styles.strong) : styles.failed}
        >
          {truncateTextToWidth(formatRaftServerStatus(server), headerWidth, 13)}
        </text>
      )}
    </g>
  )
}

function Entries({
  server: { s, log, unchangedCount, deleted, committedBefore },
  layout: { x, cell },
  indices,
}: RowProps) {
  const hidden = (indices[0] as number) - 1
  const endOf = (index: number) => x.logs + clamp(index - hidden, 0, indices.length) * cell.width
  const gap = cell.width < 24 ? 2 : 4
  const y = -cell.height / 2 - 1
  const saved = s.snapshot.lastIncludedIndex
  const savedWidth = endOf(saved) - x.logs - gap
  const bar = (after: number, className: string | undefined) =>
    endOf(s.commitIndex) > endOf(after) && (
      <path className={className} d={`M${endOf(after)} ${cell.height * 0.58}H${endOf(s.commitIndex) - gap}`} />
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
              {!entry && !deletedEntry && <rect className={styles.emptySlot} {...box} rx={gap} />}
              {deletedEntry && (
                <RaftLogEntryCell {...box} y={entry ? -1 - box.height : y} entry={deletedEntry} is="deleted" />
              )}
              {entry && (
                <RaftLogEntryCell
                  {...box}
                  y={deletedEntry ? -1 : y}
                  entry={entry}
                  is={index <= s.commitIndex ? 'committed' : 'open'}
                  isNew={index > unchangedCount}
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
