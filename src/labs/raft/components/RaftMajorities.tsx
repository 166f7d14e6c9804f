import { range } from 'd3-array'
import { findByName } from '../../../engine/text/collections.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { isCountedInRow, type RaftNodePositionAndSize, type RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import { isEveryServerAvailable, type RaftMajorityProgress } from '../model/majorities.ts'
import styles from './figure.module.css'
import { hueOfRaftTerm } from './RaftLogEntryCell.tsx'

/** Shades the servers or the log entries that count toward each majority, and shows the count beside them. */
export function RaftMajorities({ model, layout, majorities, indices, toggles }: RaftViewModelAndLayoutProps) {
  const { x, top, rowHeight, nodes, cell, cardHeight } = layout
  const rowOf = (name: string) => (nodes.get(name) as RaftNodePositionAndSize).row
  const margin = layout.isNarrow ? 4 : 8
  // The first majority is the most important, so it is drawn on top.
  return majorities.toReversed().map((majority) => {
    // The number of available servers explains something only if a server is missing.
    if (isEveryServerAvailable(majority)) return null
    const { collector, counted, index = 0 } = majority
    const column = toggles.logs ? indices.indexOf(index) : -1
    const left = column < 0 ? x.cards - margin : x.logs + column * cell.width - cell.gap / 2
    const right = column < 0 ? x.cardsEnd + margin : left + cell.width
    const rows = counted.map(rowOf)
    const kind = majority === majorities[0] ? majority.kind : 'other'
    const log = findByName(model.servers, collector)?.log ?? []
    // The count of an entry has that entry's color.
    const term = kind === 'entry' ? log[index - 1]?.term : undefined
    const hue = term === undefined ? undefined : hueOfRaftTerm(term)
    const isInCard = majority.kind === 'votes'
    const countX = isInCard ? x.roles : x.logs + (toggles.logs ? log.length : 0) * cell.width + 16
    // In a card, the first line is the server's role.
    const roleHeight = isInCard ? 17 : 0
    return (
      <g
        key={collector}
        className={styles.majority}
        color={hue && `var(--${hue}-ink)`}
        data-kind={kind}
        data-count={collector}
      >
        {rows.map((row) => (
          // A band also covers the next row if that row is counted, so that neighbors form one region.
          <rect
            key={row}
            x={left}
            y={top + row * rowHeight + 1}
            width={right - left}
            height={rowHeight * (rows.includes(row + 1) ? 2 : 1) - 2}
            rx={12}
            fill={hue && `var(--${hue}-tint)`}
          />
        ))}
        {isCountedInRow(majority, layout) && (
          <g transform={`translate(${countX} ${top + (rowOf(collector) + 0.5) * rowHeight + roleHeight / 2})`}>
            <MajorityCount
              majority={majority}
              width={(isInCard ? x.cardsEnd - 6 : layout.width) - countX}
              height={cardHeight - roleHeight}
            />
          </g>
        )}
      </g>
    )
  })
}

/** Puts a check mark on each vote or log entry that counts toward the most important majority. */
export function RaftConfirmations({
  model,
  layout,
  majorities: [majority],
  indices,
  toggles,
}: RaftViewModelAndLayoutProps) {
  if (!majority || majority.kind === 'available') return null
  const { x, cell, nodes, cardHeight } = layout
  const { collector, counted, index = 0 } = majority
  const column = toggles.logs ? indices.indexOf(index) : -1
  const term = findByName(model.servers, collector)?.log[index - 1]?.term
  const radius = clamp(Math.min(cardHeight / 5.5, column < 0 ? Infinity : cell.width / 7), 6, 13)
  const right = column < 0 ? x.cardsEnd : x.logs + (column + 1) * cell.width - cell.gap
  // A small cell has no space beside its text, so the mark moves to its corner.
  const dy =
    column < 0 ? 6 - cardHeight / 2 : cell.y - (cell.width > (layout.isStacked ? 70 : 96) ? 0 : cell.height / 2 - 3)
  return counted.map((name) => (
    <g
      key={name}
      transform={`translate(${right} ${(nodes.get(name) as RaftNodePositionAndSize).y + dy}) scale(${radius / 10})`}
      data-confirmed={name}
    >
      <circle className={styles.badge} r={10} fill={`var(--${term === undefined ? 'msg' : hueOfRaftTerm(term)}-ink)`} />
      <path className={styles.tick} d="M-4.5 0l3 3.5l6 -7" />
    </g>
  ))
}

/** Shows the count in words and, if there is space, as one dot for each voter, with a line after the last needed dot. */
function MajorityCount({ majority, width, height }: { majority: RaftMajorityProgress; width: number; height: number }) {
  const { count, counted, noun, needed, voterCount, isReached } = majority
  const isTall = height >= 42
  const size = count.length > 6 ? 15 : clamp(Math.min(height / 2.3, width / 8), 15, 30)
  const nounSize = size > 22 ? 15 : 13
  const pitch = Math.min(size * 0.72, (width - 84) / voterCount)
  const indent = needed === undefined ? 0 : (voterCount + 0.9) * pitch
  const verdicts = isReached
    ? [`✓ Majority, ${needed} needed`, '✓ Majority']
    : [`No majority, ${needed} needed`, `${needed} needed`]
  return (
    <>
      <text y={isTall ? size * 0.3 - 8 : size * 0.35} fontSize={nounSize}>
        <tspan fontSize={size} fontWeight={650}>
          {count}
        </tspan>{' '}
        {firstTextThatFits([noun, noun.split(' ')[0] as string], width - estimateTextWidth(count, size), nounSize)}
        {!isTall && isReached && ' ✓'}
      </text>
      {isTall && (
        <g transform={`translate(0 ${size * 0.7 - 4})`}>
          {needed !== undefined && (
            <g className={styles.dots}>
              {range(voterCount).map((i) => (
                <circle
                  key={i}
                  cx={(i + (i < needed ? 0.35 : 0.75)) * pitch}
                  r={pitch * 0.3}
                  fillOpacity={Number(i < counted.length)}
                />
              ))}
              <path d={`M${(needed + 0.05) * pitch} ${-pitch / 2}v${pitch}`} />
            </g>
          )}
          <text x={indent} y={4.5} fontSize={13} fontWeight={650}>
            {needed ? firstTextThatFits(verdicts, width - indent, 13) : isReached ? '✓ Majority' : 'No majority'}
          </text>
        </g>
      )}
    </>
  )
}
