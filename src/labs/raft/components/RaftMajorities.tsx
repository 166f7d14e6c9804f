import type { RaftNodePositionAndSize, RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import styles from './figure.module.css'

/** Shades the rows of the servers that count toward each majority, and writes the count beside the collector's row. */
export function RaftMajorities({ layout, majorities }: RaftViewModelAndLayoutProps) {
  const { x, top, rowHeight, nodes } = layout
  const rowOf = (name: string) => (nodes.get(name) as RaftNodePositionAndSize).row
  // The first majority is the most important, so it is drawn on top.
  return majorities.toReversed().map((majority) => {
    const { collector, counted, index, isReached, count, noun } = majority
    const rows = counted.map(rowOf)
    const isTall = rowHeight >= 56
    const kind = majority !== majorities[0] ? 'other' : index === undefined ? 'votes' : 'entry'
    return (
      <g key={collector} className={styles.majority} data-kind={kind} data-count={collector}>
        {rows.map((row) => (
          // A band also covers the next row if that row is counted, so that neighbors form one region.
          <rect
            key={row}
            x={x.cards - 5}
            y={top + row * rowHeight + 1}
            width={x.right - x.cards + 10}
            height={rowHeight * (rows.includes(row + 1) ? 2 : 1) - 2}
            rx={12}
          />
        ))}
        {x.counts && (
          <g transform={`translate(${x.counts} ${top + (rowOf(collector) + 0.5) * rowHeight - (isTall ? 7 : 0)})`}>
            <text y={-2} fontSize={isTall ? 20 : 15} fontWeight={650}>
              {count}
            </text>
            <text y={14}>{noun}</text>
            {isTall && (
              <text y={30} fontWeight={isReached ? 650 : 400}>
                {isReached ? '✓ Majority' : 'No majority yet'}
              </text>
            )}
          </g>
        )}
      </g>
    )
  })
}
