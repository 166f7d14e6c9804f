import { sort } from 'd3-array'
import type { ReactNode } from 'react'
import { hasLiveRaftNodeWithFrozenTimers } from '../../../protocols/raft/cluster.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, ORIGIN_POINT, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { layOutRaftPartition } from '../layout/partitionLayout.ts'
import { getCountPosition, type RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import { isEveryServerAvailable } from '../model/majorities.ts'
import { findLoweredNextIndices } from '../model/raftViewModel.ts'
import styles from './figure.module.css'
import { hasSpaceToNameTerm, hueOfRaftTerm } from './RaftLogEntryCell.tsx'
import { NextIndexMark } from './RaftLogs.tsx'

type Caption = [text: string | false | undefined, sample?: ReactNode]

const SAMPLE_WIDTH = 28
/** The width of all captions that have a sample. */
const CAPTIONS_WIDTH = 440

/** Draws the annotations for the whole cluster: the network partition, and the captions below the rows. */
export function RaftClusterAnnotations({
  model,
  layout,
  majorities: [majority],
  toggles: { logs, nextIndex, sequenceNumbers },
}: RaftViewModelAndLayoutProps) {
  const { frame, servers } = model
  const { lines, sides } = layOutRaftPartition(frame.networkPartition, layout)
  const { height, x, cell } = layout
  // A sample has a cell for each of the latest terms, because one color would seem to mean only one term.
  const captionOfEntries = (text: string, isCommitted: boolean): Caption => {
    const entries = servers.flatMap(({ s, log }) => log.filter((_, i) => i < s.commitIndex === isCommitted))
    const hues = sort(new Set(entries.map(({ term }) => term)))
      .slice(-3)
      .map(hueOfRaftTerm)
    const pitch = 24 / hues.length
    return [
      logs && entries.length > 0 && text,
      hues.map((hue, i) => (
        <rect
          key={i}
          {...{ x: i * pitch, y: -8, width: pitch - 2, height: 16, rx: 3 }}
          stroke={`var(--${hue}-ink)`}
          fill={`var(--${hue}-${isCommitted ? 'ink' : 'tint'})`}
        />
      )),
    ]
  }
  const firstTerm = servers.find(({ log }) => log.length > 0)?.log[0]?.term
  const hasBareTerms = logs && firstTerm !== undefined && !hasSpaceToNameTerm(cell.width - cell.gap, cell.height)
  const hasCount = majority && getCountPosition(majority, layout) === 'caption' && !isEveryServerAvailable(majority)
  // The captions are in order of importance, because the last ones may not fit.
  const captions: Caption[] = [
    [
      hasCount &&
        firstTextThatFits(
          [`${majority.count} ${majority.noun}`, majority.jointCount ?? majority.count].map((text) =>
            majority.isReached && !majority.isOfOlderTerm ? `${text} ✓` : text,
          ),
          layout.width - x.captions,
          13,
        ),
    ],
    [lines.length > 0 && 'partition', <path key="sample" className={styles.partition} d="M0 0h22" />],
    [hasLiveRaftNodeWithFrozenTimers(frame) && 'timers frozen'],
    [
      logs && nextIndex && findLoweredNextIndices(model).size > 0 && 'nextIndex',
      <NextIndexMark key="sample" x={12} height={16} />,
    ],
    [sequenceNumbers && frame.operations.length > 0 && '#1 = sequence number 1'],
    captionOfEntries('committed', true),
    captionOfEntries('not known to be committed', false),
    [
      hasBareTerms && `entry of term ${firstTerm}`,
      <text key="sample" className={styles.strong} x={22} y={4.5} textAnchor="end">
        {firstTerm} =
      </text>,
    ],
  ]
  let end = x.captions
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
        // The samples start below the logs that they explain, if they fit there.
        const [start, indent] = sample
          ? [Math.max(end, layout.width - x.logs > CAPTIONS_WIDTH ? x.logs : 0), SAMPLE_WIDTH]
          : [end, 0]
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
