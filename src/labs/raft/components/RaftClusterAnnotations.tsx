import { sort } from 'd3-array'
import type { ReactNode } from 'react'
import { hasLiveRaftNodeWithFrozenTimers } from '../../../protocols/raft/cluster.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, ORIGIN_POINT, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { layOutRaftPartition } from '../layout/partitionLayout.ts'
import { getCountPosition, type RaftViewModelAndLayoutProps } from '../layout/raftLayout.ts'
import { isEveryServerAvailable } from '../model/majorities.ts'
import { findLoweredNextIndices } from '../model/raftViewModel.ts'
import { hasSpaceToNameTerm, paintRaftEntry, toneOfRaftTerm } from './RaftLogEntryCell.tsx'
import { NextIndexMark } from './RaftLogs.tsx'

type Caption = [text: string | false | undefined, sample?: ReactNode]

const SAMPLE_WIDTH = 28
/** The width of all captions that have a sample. */
const CAPTIONS_WIDTH = 440
const BOLD = { tone: 'strong', weight: 650 } as const

export const RAFT_PARTITION_PAINT = { ...paintLine('failed', 1.75), strokeDasharray: '7 5' }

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
    const tones = sort(new Set(entries.map(({ term }) => term)))
      .slice(-3)
      .map(toneOfRaftTerm)
    const pitch = 24 / tones.length
    return [
      logs && entries.length > 0 && text,
      tones.map((tone, i) => (
        <rect
          key={i}
          x={i * pitch}
          y={-8}
          width={pitch - 2}
          height={16}
          rx={3}
          {...paintRaftEntry(tone, isCommitted)}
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
    [lines.length > 0 && 'partition', <path key="sample" {...RAFT_PARTITION_PAINT} d="M0 0h22" />],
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
      <FigureText key="sample" x={22} y={0} text={`${firstTerm} =`} size={13} {...BOLD} anchor="end" />,
    ],
  ]
  let end = x.captions
  return (
    <>
      {lines.map((y) => (
        <path key={y} {...RAFT_PARTITION_PAINT} d={`M0 ${y}H${layout.width}`} data-cut />
      ))}
      {sides.map((box) => (
        <g key={formatSvgPoint(box)} transform={`translate(${box.x - box.width / 2 - 2} ${box.y - box.radius * 0.7})`}>
          <rect
            {...paintShape('failed')}
            {...rectCenteredAt(ORIGIN_POINT, 8 + estimateTextWidth(box.side, 13), 16)}
            rx={8}
          />
          <FigureText x={0} y={0} text={box.side} size={13} tone="failed" weight={600} anchor="middle" />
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
            <FigureText x={indent} y={0} text={text} size={13} {...(!sample && BOLD)} />
          </g>
        )
      })}
    </>
  )
}
