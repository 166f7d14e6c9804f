import { greatest } from 'd3-array'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import type { RaftLayout, RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import { findLoweredNextIndices, type RaftServerViewModel } from '../model/raftViewModel.ts'
import { formatRaftStateMachine } from '../model/text.ts'
import { RaftLogEntryCell } from './RaftLogEntryCell.tsx'

interface RowProps {
  readonly server: RaftServerViewModel
  readonly layout: RaftLayout
  readonly indices: readonly number[]
}

/** Draws each server's card and its log, aligned by index. */
export function RaftLogs({
  model,
  layout,
  indices,
  majorities,
  toggles: { logs, nextIndex, sequenceNumbers },
  isOutcome,
}: RaftViewModelAndLayoutProps & { isOutcome?: boolean }) {
  const { x, cell, top, rowHeight, cardHeight } = layout
  const [majority] = majorities
  const { last, next, featuredMessages } = model.frame
  // Before the delivery that a key step is about, the last event can be that of an unrelated server.
  const active = featuredMessages?.some((id) => !last?.sent.includes(id)) ? next?.node : last?.node
  const lowered = nextIndex ? findLoweredNextIndices(model) : undefined
  const every = Math.ceil((9 * String(indices.at(-1)).length + 3) / cell.width)
  const leader = greatest(
    model.servers.filter(({ isUp, s }) => isUp && s.role === 'leader'),
    ({ name, s }) => (name === majority?.collector ? Infinity : s.currentTerm),
  )
  return (
    <>
      {logs && leader && layout.hasCommitPointer && majority?.kind !== 'votes' && (
        <CommitPointer server={leader} layout={layout} indices={indices} />
      )}
      {indices.map(
        (index, i) =>
          logs &&
          i % every === 0 && (
            <FigureText
              key={index}
              x={x.logs + (i + 0.5) * cell.width - cell.gap / 2}
              y={top - 14.5}
              text={i === 0 && cell.width > 66 ? `Log index ${index}` : index}
              size={13}
              anchor="middle"
              tone={index > model.longestLogLength ? 'muted' : 'plain'}
              {...(index === majority?.index && { tone: 'strong', weight: 650 })}
            />
          ),
      )}
      {model.servers.map((server, row) => (
        <g key={server.name} transform={`translate(0 ${top + (row + 0.5) * rowHeight})`} data-log={server.name}>
          <rect
            {...(!isOutcome && server.name === active ? paintLine('strong', 1.75) : paintLine('background'))}
            data-card-of={server.name}
            x={x.cards}
            y={-cardHeight / 2}
            width={x.logsEnd - x.cards}
            height={cardHeight}
            rx={Math.min(14, cardHeight / 4)}
          />
          {logs && (
            <g opacity={server.isUp ? undefined : 0.6} transform={`translate(0 ${cell.y})`}>
              {indices.map(
                (index, i) =>
                  index > server.log.length && (
                    <rect
                      key={index}
                      fill={TONES.background.tint}
                      x={x.logs + i * cell.width}
                      y={-cell.height / 2}
                      width={cell.width - cell.gap}
                      height={cell.height}
                      rx={Math.min(7, cell.width / 6)}
                      // The slots fade, because a log has no last index.
                      opacity={0.62 ** Math.max(0, index - model.longestLogLength - 1)}
                    />
                  ),
              )}
              <Entries server={server} layout={layout} indices={indices} showsSerial={sequenceNumbers} />
              {indices.map(
                (index, i) =>
                  index === lowered?.get(server.name) && (
                    <NextIndexMark key={index} x={x.logs + i * cell.width - cell.gap / 2} height={cell.height + 4} />
                  ),
              )}
            </g>
          )}
        </g>
      ))}
    </>
  )
}

/** Marks the left edge of the first entry that the leader sends to a follower. */
export function NextIndexMark({ x, height }: { x: number; height: number }) {
  return (
    <path
      {...paintLine('message', 3)}
      fill={TONES.message.line}
      strokeLinejoin="round"
      d={`M${x} ${height / 2}v${-height}l${height / 5} ${height / 10}l${-height / 5} ${height / 10}`}
    />
  )
}

/** Points at the log index up to which a leader knows that its entries are committed. */
function CommitPointer({ server: { name, s, log, committedBefore }, layout: { x, cell, width }, indices }: RowProps) {
  const column = indices.indexOf(s.commitIndex)
  const hasMoved = s.commitIndex > committedBefore
  // No client waits for a no-op, so a pointer that rests on one would only distract from an election.
  if (column < 0 || (!hasMoved && log[s.commitIndex - 1]?.command.do === 'noop')) return null
  const text = `${name}’s commitIndex`
  const tip = x.logs + (column + 0.5) * cell.width - cell.gap / 2
  const half = estimateTextWidth(text, 14) / 2 + 10
  const center = { x: clamp(tip, x.cards + half, width - half), y: 11 }
  return (
    <g>
      <rect
        {...rectCenteredAt(center, 2 * half, 22)}
        rx={7}
        {...(hasMoved ? paintShape('changed') : { fill: 'var(--sunken)' })}
      />
      <path d={`M${tip - 6} 22h12l-6 7z`} fill={TONES[hasMoved ? 'changed' : 'muted'].line} />
      <FigureText {...center} text={text} tone="strong" weight={650} anchor="middle" />
    </g>
  )
}

function Entries({
  server: { s, log, unchangedCount, deleted, committedBefore },
  layout: { x, cell },
  indices,
  showsSerial,
}: RowProps & { showsSerial: boolean | undefined }) {
  const hidden = (indices[0] as number) - 1
  const endOf = (index: number) => x.logs + clamp(index - hidden, 0, indices.length) * cell.width
  const y = -cell.height / 2
  const saved = s.snapshot.lastIncludedIndex
  const savedWidth = endOf(saved) - x.logs - cell.gap
  return (
    <>
      {savedWidth > 0 && (
        <>
          <rect x={x.logs} y={y} width={savedWidth} height={cell.height} rx={5} {...paintShape('key')} />
          <FigureText
            x={x.logs + savedWidth / 2}
            y={-1}
            text={[`snapshot: ${formatRaftStateMachine({ ...s, machine: s.snapshot.machine })}`, 'snapshot', 'S']}
            width={savedWidth - 4}
            size={13}
            tone="key"
            weight={600}
            anchor="middle"
          />
        </>
      )}
      {indices
        .filter((index) => index > saved)
        .map((index) => {
          const [entry, deletedEntry] = [log[index - 1], deleted[index - 1 - unchangedCount]]
          // An overwritten entry and its replacement are drawn in the same cell.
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
                  showsSerial={showsSerial}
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
