import { greatest, range } from 'd3-array'
import { findByName } from '../../../engine/text/collections.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type Point } from '../../../scene/graphics/geometry.ts'
import { TONES } from '../../../scene/graphics/tones.ts'
import {
  getCountPosition,
  groupAdjacentRows,
  type RaftNodePositionAndSize,
  type RaftViewModelAndLayoutProps,
} from '../layout/raftLayout.ts'
import { isEveryServerAvailable, type RaftMajorityProgress } from '../model/majorities.ts'
import styles from './figure.module.css'
import { toneOfRaftTerm } from './RaftLogEntryCell.tsx'

/** The height in which a count has one line each for its number, its noun, its dots and its verdict. */
const LARGE_COUNT_HEIGHT = 116

export const MAJORITY_BAND_FILL = 'color-mix(in oklch, currentcolor 16%, transparent)'

/**
 * Shades the column that each majority is about, in the rows of the servers that count toward it. This is the column of
 * a log entry, or else the column of the servers. A bracket beside the count spans the same rows.
 */
export function RaftMajorities({ model, layout, majorities, indices, toggles }: RaftViewModelAndLayoutProps) {
  const { x, top, rowHeight, nodes, cardHeight, cell } = layout
  const nodeOf = (name: string) => nodes.get(name) as RaftNodePositionAndSize
  const countMargin = LARGE_COUNT_HEIGHT / 2 + 18
  const rowsHeight = rowHeight * model.servers.length
  const rowY = (row: number) => top + (row + 0.5) * rowHeight
  // A band ends between two cards, but short of the line of a partition.
  const overhang = (cardHeight + rowHeight) / 4
  // The first majority is the most important, so it is drawn on top.
  return majorities.toReversed().map((majority) => {
    // The number of available servers explains something only if a server is missing.
    if (isEveryServerAvailable(majority)) return null
    const { collector, counted, needed, unaware = [], index = 0 } = majority
    const owner = nodeOf(collector)
    const rows = counted.map((name) => nodeOf(name).row)
    const kind = majority === majorities[0] ? majority.kind : 'other'
    const log = findByName(model.servers, collector)?.log ?? []
    // The count of an entry has that entry's color.
    const term = kind === 'entry' ? log[index - 1]?.term : undefined
    const tone = term !== undefined ? toneOfRaftTerm(term) : kind === 'votes' ? 'message' : 'muted'
    const position = getCountPosition(majority, layout)
    // In a card, the first line is the server's role.
    const roleHeight = position === 'card' ? 17 : 0
    // A count stays in its collector's row if it could meet another count or the line of a partition.
    const hasColumn =
      position === 'column' && majorities.length === 1 && !model.frame.networkPartition && rowsHeight > 2 * countMargin
    // After a commit, the count decides nothing. The step is then about the servers that have not heard of the commit.
    const isAboutNews = hasColumn && unaware.length > 0
    const isLarge = hasColumn && !isAboutNews
    const countX = position === 'card' ? x.roles : x.logsEnd + (hasColumn ? 44 : 22)
    const groups = groupAdjacentRows(isAboutNews ? unaware.map((name) => nodeOf(name).row) : rows)
    const [labelFrom, labelTo] = greatest(groups, ([first, last]) => last - first) ?? [0, 0]
    const middle = rowY((Math.min(...rows, owner.row) + Math.max(...rows, owner.row)) / 2)
    const countY = isLarge ? clamp(middle, top + countMargin, top + rowsHeight - countMargin) : owner.y + roleHeight / 2
    const column = toggles.logs ? indices.indexOf(index) : -1
    const [center, width] =
      column < 0
        ? [owner.x, owner.width + (layout.isNarrow ? 8 : 14)]
        : [x.logs + (column + 0.5) * cell.width - cell.gap / 2, cell.width + cell.gap / 2]
    const countEdge = countX - (hasColumn ? 22 : 9)
    const countHeight = isLarge ? LARGE_COUNT_HEIGHT : cardHeight - roleHeight
    return (
      <g
        key={collector}
        className={styles.majority}
        color={TONES[tone].ink}
        fill="currentcolor"
        data-kind={kind}
        data-count={collector}
      >
        {groupAdjacentRows(rows).map(([first, last]) => {
          const [y, bottom] = [rowY(first) - overhang, rowY(last) + overhang]
          return (
            <g
              key={first}
              fill={MAJORITY_BAND_FILL}
              // In a narrow box, the band passes behind the servers' roles, which must stay readable.
              opacity={layout.isStacked && column >= 0 ? 0.55 : undefined}
              data-rows={last - first + 1}
            >
              <rect x={center - width / 2} y={y} width={width} height={bottom - y} rx={Math.min(10, width / 5)} />
            </g>
          )
        })}
        {position === 'column' && (
          <g fill="none" stroke="currentcolor" strokeWidth={2} strokeLinecap="round" strokeLinejoin="round">
            {groups.map(([first, last]) => (
              <path
                key={first}
                d={`M${countEdge - 7} ${rowY(first) - overhang + 6}h7V${rowY(last) + overhang - 6}h-7`}
              />
            ))}
          </g>
        )}
        {isAboutNews && (
          <>
            <BracketLabel
              x={countX}
              y={owner.y}
              title="Committed"
              detail={needed ? `confirmed by ${majority.count}` : 'on both majorities'}
            />
            <BracketLabel x={countX} y={rowY((labelFrom + labelTo) / 2)} title="Stored" detail="commit not yet known" />
          </>
        )}
        {position !== 'caption' && !isAboutNews && (
          <g transform={`translate(${countX} ${countY})`}>
            <MajorityCount
              majority={majority}
              width={(position === 'card' ? x.rolesEnd : layout.width - 4) - countX}
              height={countHeight}
            />
          </g>
        )}
      </g>
    )
  })
}

function BracketLabel({ x, y, title, detail }: Point & { title: string; detail: string }) {
  return (
    <text x={x} y={y - 2} fontSize={14}>
      <tspan fontSize={22} fontWeight={650}>
        {title}
      </tspan>{' '}
      <tspan x={x} dy={21}>
        {detail}
      </tspan>
    </text>
  )
}

/** Shows the count in words and, if there is space, as one dot for each voter, with a line after the last needed dot. */
function MajorityCount({ majority, width, height }: { majority: RaftMajorityProgress; width: number; height: number }) {
  const { count, jointCount, counted, noun, needed, voterCount, isReached } = majority
  const [isTall, isLarge] = [height >= 42, height >= LARGE_COUNT_HEIGHT]
  const size = count.length > 6 ? 15 : isLarge ? 40 : clamp(Math.min(height / 2.3, width / 8), 15, 30)
  const nounSize = isLarge ? 17 : size > 22 ? 15 : 13
  const pitch = isLarge ? Math.min(26, width / (voterCount + 1)) : Math.min(size * 0.72, (width - 84) / voterCount)
  const indent = needed === undefined || isLarge ? 0 : (voterCount + 0.9) * pitch
  const nounWidth = width - (isLarge ? 0 : estimateTextWidth(count, size))
  const verdictSize = isLarge ? 15 : 13
  const verdicts = isReached
    ? majority.isOfOlderTerm
      ? ['Majority, but older term', 'Not committed', 'Older term']
      : [`✓ Majority, ${needed} needed`, '✓ Majority']
    : [`No majority, ${needed} needed`, `${needed} needed`]
  const jointVerdicts = isReached
    ? ['✓ Old and new majority', '✓ Majority']
    : ['Needs old and new majority', 'No majority']
  if (jointCount && height >= 50 && estimateTextWidth(jointCount, 15) <= width)
    return (
      <text y={-13} fontSize={13} fontWeight={650}>
        <tspan fontSize={15}>{jointCount}</tspan>{' '}
        <tspan x={0} dy={18} fontWeight={450}>
          {noun}
        </tspan>{' '}
        <tspan x={0} dy={18}>
          {firstTextThatFits(jointVerdicts, width, 13)}
        </tspan>
      </text>
    )
  return (
    <>
      <text y={isLarge ? -24 : isTall ? size * 0.3 - 8 : size * 0.35} fontSize={nounSize}>
        <tspan fontSize={size} fontWeight={650}>
          {count}
        </tspan>{' '}
        <tspan {...(isLarge && { x: 0, dy: 24 })}>
          {firstTextThatFits([noun, noun.split(' ')[0] as string], nounWidth, nounSize)}
        </tspan>
        {!isTall && isReached && !majority.isOfOlderTerm && ' ✓'}
      </text>
      {isTall && (
        <g transform={`translate(0 ${isLarge ? 25 : size * 0.7 - 4})`}>
          {needed !== undefined && (
            <g stroke="currentcolor" strokeWidth={1.5}>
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
              : (firstTextThatFits(jointVerdicts, width, verdictSize) ?? jointVerdicts[1])}
          </text>
        </g>
      )}
    </>
  )
}
