import { range } from 'd3-array'
import { findByName } from '../../../engine/text/collections.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import {
  getCountPosition,
  type RaftNodePositionAndSize,
  type RaftViewModelAndLayoutProps,
} from '../layout/raftLayout.ts'
import { isEveryServerAvailable, type RaftMajorityProgress } from '../model/majorities.ts'
import styles from './figure.module.css'
import { hueOfRaftTerm } from './RaftLogEntryCell.tsx'

/** The height in which a count has one line each for its number, its noun, its dots and its verdict. */
const LARGE_COUNT_HEIGHT = 116
const REGION_RADIUS = 18

/** Shades the servers that count toward each majority, and shows the count in the same region. */
export function RaftMajorities({ model, layout, majorities }: RaftViewModelAndLayoutProps) {
  const { x, top, rowHeight, nodes, cardHeight } = layout
  const rowOf = (name: string) => (nodes.get(name) as RaftNodePositionAndSize).row
  const margin = layout.isNarrow ? 4 : 8
  const countMargin = LARGE_COUNT_HEIGHT / 2 + REGION_RADIUS
  // The first majority is the most important, so it is drawn on top.
  return majorities.toReversed().map((majority) => {
    // The number of available servers explains something only if a server is missing.
    if (isEveryServerAvailable(majority)) return null
    const { collector, counted, index = 0 } = majority
    const rows = counted.map(rowOf)
    const kind = majority === majorities[0] ? majority.kind : 'other'
    const log = findByName(model.servers, collector)?.log ?? []
    // The count of an entry has that entry's color.
    const term = kind === 'entry' ? log[index - 1]?.term : undefined
    const hue = term === undefined ? undefined : hueOfRaftTerm(term)
    const position = getCountPosition(majority, layout)
    const rowY = (row: number) => top + (row + 0.5) * rowHeight
    // In a card, the first line is the server's role.
    const roleHeight = position === 'card' ? 17 : 0
    const rowsHeight = rowHeight * model.servers.length
    // A count stays in its collector's row if it could meet another count or the line of a partition.
    const isLarge =
      position === 'column' && majorities.length === 1 && !model.frame.networkPartition && rowsHeight > 2 * countMargin
    const countX = position === 'card' ? x.roles : x.logsEnd + (isLarge ? 36 : 18)
    const middle = rowY((Math.min(...rows, rowOf(collector)) + Math.max(...rows, rowOf(collector))) / 2)
    const countY = isLarge
      ? clamp(middle, top + countMargin, top + rowsHeight - countMargin)
      : rowY(rowOf(collector)) + roleHeight / 2
    // The region encloses its count. A large count has a spine, which also joins rows that are not neighbors.
    const left = x.cards - margin
    const regionEnd = (row: number) =>
      position === 'column' && (isLarge || row === rowOf(collector)) ? layout.width : x.logsEnd + margin
    const spineTop = Math.min(top + Math.min(...rows) * rowHeight + REGION_RADIUS, countY - LARGE_COUNT_HEIGHT / 2)
    const spineEnd = Math.max(
      top + (Math.max(...rows) + 1) * rowHeight - REGION_RADIUS,
      countY + LARGE_COUNT_HEIGHT / 2,
    )
    const tint = hue ? `var(--${hue}-tint)` : 'var(--tint)'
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
            y={top + row * rowHeight}
            width={regionEnd(row) - left}
            height={rowHeight * (rows.includes(row + 1) ? 2 : 1)}
            rx={Math.min(REGION_RADIUS, rowHeight / 4)}
            fill={tint}
          />
        ))}
        {isLarge && (
          <path
            d={`M${x.logsEnd + margin + REGION_RADIUS} ${spineTop}H${layout.width - REGION_RADIUS}V${spineEnd}H${x.logsEnd + margin + REGION_RADIUS}z`}
            fill={tint}
            stroke={tint}
            strokeWidth={2 * REGION_RADIUS}
            strokeLinejoin="round"
          />
        )}
        {position !== 'caption' && (
          <g transform={`translate(${countX} ${countY})`}>
            <MajorityCount
              majority={majority}
              width={(position === 'card' ? x.rolesEnd : layout.width - margin) - countX}
              height={isLarge ? LARGE_COUNT_HEIGHT : cardHeight - roleHeight}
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
  const radius = clamp(Math.min(cardHeight / 6.5, column < 0 ? Infinity : cell.width / 10), 6, 10)
  // The mark straddles the corner of a cell, to stay clear of its text.
  const inset = column < 0 ? radius + 3 : 4
  const right = (column < 0 ? x.rolesEnd : x.logs + (column + 1) * cell.width - cell.gap) - inset
  // On a phone, the server's role is directly above the cell.
  const dy = column < 0 ? inset - cardHeight / 2 : cell.y + (layout.isStacked ? radius : inset) - cell.height / 2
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
  const [isTall, isLarge] = [height >= 42, height >= LARGE_COUNT_HEIGHT]
  const size = count.length > 6 ? 15 : isLarge ? 40 : clamp(Math.min(height / 2.3, width / 8), 15, 30)
  const nounSize = isLarge ? 17 : size > 22 ? 15 : 13
  const pitch = isLarge ? Math.min(26, width / (voterCount + 1)) : Math.min(size * 0.72, (width - 84) / voterCount)
  const indent = needed === undefined || isLarge ? 0 : (voterCount + 0.9) * pitch
  const nounWidth = width - (isLarge ? 0 : estimateTextWidth(count, size))
  const verdictSize = isLarge ? 15 : 13
  const verdicts = isReached
    ? [`✓ Majority, ${needed} needed`, '✓ Majority']
    : [`No majority, ${needed} needed`, `${needed} needed`]
  return (
    <>
      <text y={isLarge ? -24 : isTall ? size * 0.3 - 8 : size * 0.35} fontSize={nounSize}>
        <tspan fontSize={size} fontWeight={650}>
          {count}
        </tspan>{' '}
        <tspan {...(isLarge && { x: 0, dy: 24 })}>
          {firstTextThatFits([noun, noun.split(' ')[0] as string], nounWidth, nounSize)}
        </tspan>
        {!isTall && isReached && ' ✓'}
      </text>
      {isTall && (
        <g transform={`translate(0 ${isLarge ? 25 : size * 0.7 - 4})`}>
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
          <text x={indent} y={isLarge && needed ? 32 : 4.5} fontSize={verdictSize} fontWeight={650}>
            {needed
              ? firstTextThatFits(verdicts, width - indent, verdictSize)
              : isReached
                ? '✓ Majority'
                : 'No majority'}
          </text>
        </g>
      )}
    </>
  )
}
