import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { layOutRaftPartition } from '../layout/partitionLayout.ts'
import { hasSpaceForRaftLogLabels, type RaftLayout, type RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import type { RaftServerViewModel } from '../model/raftViewModel.ts'
import { formatRaftStateMachine } from '../model/text.ts'
import styles from './figure.module.css'
import { hueOfRaftTerm, RaftLogEntryCell } from './RaftLogEntryCell.tsx'

interface RowProps {
  readonly server: RaftServerViewModel
  readonly layout: RaftLayout
  readonly indices: readonly number[]
}

/** Draws each server's card and its log, aligned by index. */
export function RaftLogs({ model, layout, indices, majorities, toggles: { logs } }: RaftViewModelAndLayoutProps) {
  const { x, cell, top, rowHeight, cardHeight } = layout
  const [majority] = majorities
  const { lines } = layOutRaftPartition(model.frame.networkPartition, layout)
  const every = Math.ceil((9 * String(indices.at(-1)).length + 3) / cell.width)
  const hasLabels = hasSpaceForRaftLogLabels(layout, model)
  // If all servers agree on the commitIndex, or if the step is about an election, one label is enough.
  const namesEveryMarker = majority?.kind !== 'votes' && new Set(model.servers.map(({ s }) => s.commitIndex)).size > 1
  // The line of a partition would cross the label above it.
  const isAbovePartition = (row: number) => lines.includes(top + (row + 1) * rowHeight)
  const lastWithLog = model.servers.findLast(({ log }) => log.length > 0)
  return (
    <>
      {indices.map(
        (index, i) =>
          logs &&
          i % every === 0 && (
            <text
              key={index}
              className={
                index === majority?.index ? styles.strong : index > model.longestLogLength ? styles.empty : undefined
              }
              x={x.logs + (i + 0.5) * cell.width - cell.gap / 2}
              y={top - 10}
              textAnchor="middle"
            >
              {i === 0 && cell.width > 66 ? `Log index ${index}` : index}
            </text>
          ),
      )}
      {model.servers.map((server, row) => (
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
            width={x.logsEnd - x.cards}
            height={cardHeight}
            rx={Math.min(14, cardHeight / 4)}
          />
          {logs && (
            <g className={styles.log} transform={`translate(0 ${cell.y})`}>
              {hasLabels && server.log.length > server.s.commitIndex ? (
                <OpenEntriesLabel
                  server={server}
                  layout={layout}
                  isSubject={majority?.isSettled && majority.counted.includes(server.name)}
                />
              ) : (
                indices.map(
                  (index, i) =>
                    index > server.log.length && (
                      <rect
                        key={index}
                        className={styles.slot}
                        x={x.logs + i * cell.width}
                        y={-cell.height / 2}
                        width={cell.width - cell.gap}
                        height={cell.height}
                        rx={Math.min(7, cell.width / 6)}
                        // The slots fade, because a log has no last index.
                        opacity={0.62 ** Math.max(0, index - model.longestLogLength - 1)}
                      />
                    ),
                )
              )}
              <Entries server={server} layout={layout} indices={indices} />
              <CommitMarker
                server={server}
                layout={layout}
                indices={indices}
                isNamed={(namesEveryMarker || server === lastWithLog) && !isAbovePartition(row)}
              />
            </g>
          )}
        </g>
      ))}
    </>
  )
}

/** Says why the last entries of a log are dashed. */
function OpenEntriesLabel({
  server: { log },
  layout: { x, cell },
  isSubject,
}: Omit<RowProps, 'indices'> & { isSubject: boolean | undefined }) {
  const left = x.logs + log.length * cell.width + 2
  const width = x.logsEnd - left
  const size = isSubject && width > 270 ? 17 : 13
  const fill = isSubject ? `var(--${hueOfRaftTerm(log.at(-1)?.term ?? 0)}-ink)` : undefined
  const isWrapped = width < 200
  return (
    <text x={left} y={isWrapped ? -3 : size * 0.35} fill={fill} fontSize={size} fontWeight={isSubject ? 600 : 400}>
      stored, commit <tspan {...(isWrapped && { x: left, dy: 15 })}>not yet known</tspan>
    </text>
  )
}

/** Marks the end of the entries that a server knows to be committed. */
function CommitMarker({
  server: { s, log, committedBefore },
  layout,
  indices,
  isNamed,
}: RowProps & { isNamed: boolean }) {
  const { x, cell, hasCommitLabels } = layout
  const column = s.commitIndex - (indices[0] as number) + 1
  if (log.length === 0 || column < 0 || column > indices.length) return null
  const text = `commitIndex ${s.commitIndex}`
  const width = estimateTextWidth(text, 13) + 14
  const center = { x: -width / 2 + 1, y: cell.height / 2 + 11 }
  const hasLabel = hasCommitLabels && isNamed
  return (
    <g
      className={styles.commitMarker}
      transform={`translate(${x.logs + column * cell.width - cell.gap / 2} 0)`}
      data-new={s.commitIndex > committedBefore || undefined}
    >
      {hasLabel && (
        <>
          <rect {...rectCenteredAt(center, width, 17)} rx={4} />
          <text x={center.x} y={center.y + 4.5} textAnchor="middle">
            {text}
          </text>
        </>
      )}
      <path d={`M0 ${-cell.height / 2 - 1}v${cell.height + (hasLabel ? 19 : 2)}`} />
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
  const y = -cell.height / 2
  const saved = s.snapshot.lastIncludedIndex
  const savedWidth = endOf(saved) - x.logs - cell.gap
  return (
    <>
      {savedWidth > 0 && (
        <g data-snapshot={saved}>
          <rect className={styles.snapshot} x={x.logs} y={y} width={savedWidth} height={cell.height} rx={5} />
          <text className={styles.asked} x={x.logs + savedWidth / 2} y={3.5} textAnchor="middle">
            {firstTextThatFits(
              [`snapshot: ${formatRaftStateMachine({ ...s, machine: s.snapshot.machine })}`, 'snapshot', 'S'],
              savedWidth - 4,
              13,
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
            width: cell.width - cell.gap,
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
                  isNew={index > unchangedCount || (index > committedBefore && index <= s.commitIndex)}
                />
              )}
            </g>
          )
        })}
      {log.length > hidden + indices.length && (
        <text x={endOf(log.length)} y={3.5}>
          ›
        </text>
      )}
    </>
  )
}
