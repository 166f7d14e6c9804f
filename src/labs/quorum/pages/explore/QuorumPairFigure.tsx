import { range } from 'd3-array'
import { useRef } from 'react'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { QUORUM_OUTLINE_HALF_WIDTH_RATIOS } from '../../layout/outlinePadding.ts'
import { findConsecutiveIndexRanges, layOutQuorumOutline, type QuorumOutline } from '../../layout/quorumOutline.ts'
import styles from './QuorumPairFigure.module.css'
import {
  describeQuorumPair,
  formatReplicaNamesByIndex,
  getIntactReplicasInOverlap,
  replicaIndexToName,
  replicasInBothQuorums,
  type WriteAndReadQuorumPair,
} from './quorumPair.ts'

/** With more replicas than this, the figure draws small dots without names. */
const MAX_LABELED_REPLICAS = 14
const HEIGHT_px = 148
const CIRCLE = { most: 25, share: 0.3, spacing: 104 } as const
/** The space below a circle for its name. */
const NAME_HEIGHT = 24

/**
 * Draws the replicas in a row, with v2 on those that the put reached. The write quorum has a solid outline, the read
 * quorum has a dashed outline, and their overlap is shaded.
 */
export function QuorumPairFigure({ n, pair, label }: { n: number; pair: WriteAndReadQuorumPair; label: string }) {
  const box = useRef<HTMLDivElement>(null)
  const width = useElementSize(box)?.width || 640
  const description = `${label}: write quorum ${formatReplicaNamesByIndex(pair.write)}; read quorum ${formatReplicaNamesByIndex(pair.read)}. ${describeQuorumPair(pair)}`
  const Replicas = n > MAX_LABELED_REPLICAS ? ManyReplicas : FewReplicas
  return (
    <div ref={box} className={styles.box} style={{ height: HEIGHT_px }}>
      <svg width={width} height={HEIGHT_px} role="img" aria-label={description} className={styles.figure}>
        <Replicas n={n} pair={pair} width={width} />
      </svg>
    </div>
  )
}

interface ReplicaRowProps {
  readonly n: number
  readonly pair: WriteAndReadQuorumPair
  readonly width: number
}

function FewReplicas({ n, pair, width }: ReplicaRowProps) {
  const spacing = Math.min(CIRCLE.spacing, (width - 8) / n)
  const radius = Math.min(CIRCLE.most, spacing * CIRCLE.share)
  const layout = { spacing, radius, below: NAME_HEIGHT, zoom: 1, low: false }
  const left = (width - spacing * n) / 2
  const xOf = (i: number) => left + spacing * (i + 0.5)
  const row = range(n).map((i) => ({ x: xOf(i), y: HEIGHT_px / 2 - 10 }))
  // W and R are at least 1, so both quorums have an outline.
  const outlineOf = (kind: 'write' | 'read') =>
    layOutQuorumOutline(kind, row, (i) => pair[kind].includes(i), layout) as QuorumOutline
  const [write, read] = [outlineOf('write'), outlineOf('read')]
  const both = replicasInBothQuorums(pair)
  const held = getIntactReplicasInOverlap(pair)
  return (
    <>
      {findConsecutiveIndexRanges(n, (i) => both.includes(i)).map(([from, to]) => (
        <rect
          key={from}
          className={styles.overlap}
          x={xOf(from) - spacing * QUORUM_OUTLINE_HALF_WIDTH_RATIOS.read}
          width={(to - from + 2 * QUORUM_OUTLINE_HALF_WIDTH_RATIOS.read) * spacing}
          y={read.top}
          height={write.bottom - read.top}
        />
      ))}
      <path className={styles.write} d={write.path} />
      <path className={styles.read} d={read.path} />
      {row.map(({ x, y }, i) => (
        <g key={i} transform={`translate(${x} ${y})`}>
          <ReplicaCircle radius={radius} state={stateOf(i, pair)} isMet={held.includes(i)} />
          <text className={styles.name} y={radius + 17}>
            {replicaIndexToName(i)}
          </text>
        </g>
      ))}
      <QuorumLabel kind="write" outline={write} count={pair.write.length} />
      <QuorumLabel kind="read" outline={read} count={pair.read.length} />
    </>
  )
}

type State = 'new' | 'lost' | 'old'

function stateOf(index: number, { write, lost }: WriteAndReadQuorumPair): State {
  if (lost.includes(index)) return 'lost'
  return write.includes(index) ? 'new' : 'old'
}

/** Draws a replica with the new value, the old value, or a cross if it lost its data. */
function ReplicaCircle({ radius, state, isMet }: { radius: number; state: State; isMet: boolean }) {
  return (
    <>
      <circle r={radius} className={styles[state]} data-met={isMet} />
      {state === 'lost' ? (
        <LostDataCross arm={Math.min(7, radius * 0.5)} />
      ) : (
        <text className={state === 'new' ? styles.value : styles.older} dy="0.35em">
          {state === 'new' ? 'v2' : 'v1'}
        </text>
      )}
    </>
  )
}

const LostDataCross = ({ arm }: { arm: number }) => (
  <path className={styles.cross} d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />
)

/** Draws a quorum's label on its outline. Shows only the size if the full label does not fit. */
function QuorumLabel({ kind, outline, count }: { kind: 'write' | 'read'; outline: QuorumOutline; count: number }) {
  const { left, right, top, bottom } = outline
  const isWrite = kind === 'write'
  const size = `${isWrite ? 'W' : 'R'} = ${count}`
  const full = `${isWrite ? 'Write' : 'Read'} quorum, ${size}`
  return (
    <text
      className={styles.set}
      x={isWrite ? left + 14 : right - 14}
      y={isWrite ? bottom : top}
      dy="0.35em"
      textAnchor={isWrite ? 'start' : 'end'}
    >
      {estimateTextWidth(full, 13.5) <= right - left - 28 ? full : size}
    </text>
  )
}

/** A compact drawing without names: a row of dots, with the write quorum marked above and the read quorum below. */
function ManyReplicas({ n, pair, width }: ReplicaRowProps) {
  const spacing = Math.min(CIRCLE.spacing / 3, (width - 16) / n)
  const radius = Math.min(8, spacing * 0.36)
  const left = (width - spacing * n) / 2
  const y = HEIGHT_px / 2
  const x = (i: number) => left + spacing * (i + 0.5)
  const spans = (members: readonly number[]) =>
    findConsecutiveIndexRanges(n, (i) => members.includes(i)).map(([from, to]) => ({
      from: x(from) - spacing / 2,
      to: x(to) + spacing / 2,
    }))
  const both = replicasInBothQuorums(pair)
  const reach = radius + 12
  return (
    <>
      {spans(both).map(({ from, to }) => (
        <rect key={from} className={styles.overlap} x={from} width={to - from} y={y - reach} height={2 * reach} />
      ))}
      {spans(pair.write).map(({ from, to }) => (
        <path key={from} className={styles.write} d={`M${from + 1} ${y}V${y - reach}H${to - 1}V${y}`} />
      ))}
      {spans(pair.read).map(({ from, to }) => (
        <path key={from} className={styles.read} d={`M${from + 1} ${y}V${y + reach}H${to - 1}V${y}`} />
      ))}
      {range(n).map((i) => (
        <g key={i} transform={`translate(${x(i)} ${y})`}>
          <circle r={radius} className={styles[stateOf(i, pair)]} />
          {pair.lost.includes(i) && <LostDataCross arm={radius} />}
        </g>
      ))}
      <text className={styles.set} x={x(pair.write[0] ?? 0)} y={y - reach - 14}>
        Write quorum, W = {pair.write.length}
      </text>
      <text className={styles.set} x={x(pair.read.at(-1) ?? 0)} y={y + reach + 20} textAnchor="end">
        Read quorum, R = {pair.read.length}
      </text>
    </>
  )
}
