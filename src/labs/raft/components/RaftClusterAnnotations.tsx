import type { ReactNode } from 'react'
import { hasLiveRaftNodeWithFrozenTimers } from '../../../protocols/raft/cluster.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, ORIGIN_POINT, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { layOutRaftPartition } from '../layout/partitionLayout.ts'
import { hasSpaceForRaftLogLabels, type RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import { isEveryServerAvailable } from '../model/majorities.ts'
import styles from './figure.module.css'

type Caption = [text: string | false | undefined, sample?: ReactNode]

const SAMPLE_WIDTH = 28

/** Draws the annotations for the whole cluster: the network partition, and the captions below the rows. */
export function RaftClusterAnnotations({
  model,
  layout,
  majorities: [majority],
  toggles: { logs },
}: RaftViewModelAndLayoutProps) {
  const { frame, servers } = model
  const { lines, sides } = layOutRaftPartition(frame.networkPartition, layout)
  const { height, x } = layout
  const hasOpenEntries = servers.some(({ s, log }) => log.length > s.commitIndex)
  // On a phone, the count of a committed entry leaves its space to the other captions.
  const hasCount =
    majority &&
    !(majority.isSettled && layout.isNarrow) &&
    !layout.hasCountAfterLog &&
    !isEveryServerAvailable(majority)
  // The captions are in order of importance, because the last ones may not fit.
  const captions: Caption[] = [
    [hasCount && `${majority.count} ${majority.noun}${majority.isReached ? ' ✓' : ''}`],
    [lines.length > 0 && 'partition', <path key="sample" className={styles.partition} d="M0 0h22" />],
    [hasLiveRaftNodeWithFrozenTimers(frame) && 'timers frozen'],
    [
      logs && hasOpenEntries && !hasSpaceForRaftLogLabels(layout, model) && 'commit not yet known',
      <rect
        key="sample"
        y={-8}
        width={22}
        height={16}
        rx={4}
        fill="none"
        stroke="var(--ink-2)"
        strokeDasharray="4 3"
      />,
    ],
    [
      logs && model.longestLogLength > 0 && !layout.hasCommitLabels && 'commitIndex',
      <path key="sample" d="M20 -8v16" stroke="var(--ink-2)" strokeWidth={2} />,
    ],
  ]
  let end = x.cards
  return (
    <>
      {lines.map((y) => (
        <path key={y} className={styles.partition} d={`M0 ${y}H${layout.width}`} data-cut />
      ))}
      {sides.map((box) => (
        <g key={formatSvgPoint(box)} transform={`translate(${box.x - box.width / 2 - 2} ${box.y - box.radius * 0.7})`}>
          <rect
            className={styles.side}
            {...rectCenteredAt(ORIGIN_POINT, 8 + estimateTextWidth(box.side, 13), 16)}
            rx={8}
          />
          <text className={styles.failed} y={4.5} textAnchor="middle">
            {box.side}
          </text>
        </g>
      ))}
      {captions.map(([text, sample]) => {
        if (!text) return null
        const [start, indent] = [end, sample ? SAMPLE_WIDTH : 0]
        const right = start + indent + estimateTextWidth(text, 13)
        if (right > layout.width) return null
        end = right + 20
        return (
          <g key={text} transform={`translate(${start} ${height - 14})`}>
            {sample}
            <text className={sample ? undefined : styles.strong} x={indent} y={4.5}>
              {text}
            </text>
          </g>
        )
      })}
    </>
  )
}
