import { useRef } from 'react'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { contiguousMemberRanges, layOutQuorumOutline, type QuorumOutline } from '../../layout/quorumOutline.ts'
import styles from './QuorumPairFigure.module.css'
import {
  describeQuorumPair,
  formatReplicaIndices,
  type QuorumPair,
  replicaNameAt,
  replicasInBothQuorums,
  sharedReplicasWithValue,
} from './quorumPair.ts'

/** With more replicas than this, their names do not fit. */
const MAX_LABELED_REPLICAS = 14
const HEIGHT_px = 148
const CIRCLE = { most: 25, share: 0.3, spacing: 104 } as const
/** The space below a circle for its name. */
const NAME_HEIGHT = 24
/**
 * Half the width of the read quorum's outline per replica, as a fraction of the spacing. It must match
 * outlinePadding.ts.
 */
const TINT_SIDE = 0.43

/**
 * Draws the replicas in a row, with v2 on those that the put reached. The write quorum has a solid outline, the read
 * quorum has a dashed outline, and their overlap is shaded.
 */
export function QuorumPairFigure({ n, pair, label }: { n: number; pair: QuorumPair; label: string }) {
  const box = useRef<HTMLDivElement>(null)
  const width = useElementSize(box)?.width || 640
  const description = `${label}: write quorum ${formatReplicaIndices(pair.write)}; read quorum ${formatReplicaIndices(pair.read)}. ${describeQuorumPair(pair)}`
  const isMany = n > MAX_LABELED_REPLICAS
  return (
    <div ref={box} className={styles.box} style={{ height: HEIGHT_px }}>
      <svg width={width} height={HEIGHT_px} role="img" aria-label={description} className={styles.figure}>
        {isMany ? <ManyReplicas n={n} pair={pair} width={width} /> : <FewReplicas n={n} pair={pair} width={width} />}
      </svg>
    </div>
  )
}

interface ReplicaRowProps {
  readonly n: number
  readonly pair: QuorumPair
  readonly width: number
}

function FewReplicas({ n, pair, width }: ReplicaRowProps) {
  const spacing = Math.min(CIRCLE.spacing, (width - 8) / n)
  const radius = Math.min(CIRCLE.most, spacing * CIRCLE.share)
  const layout = { spacing, radius, below: NAME_HEIGHT, zoom: 1, low: false }
  const left = (width - spacing * n) / 2
  const row = Array.from({ length: n }, (_, i) => ({ x: left + spacing * (i + 0.5), y: HEIGHT_px / 2 - 10 }))
  const write = layOutQuorumOutline('write', row, (i) => pair.write.includes(i), layout)
  const read = layOutQuorumOutline('read', row, (i) => pair.read.includes(i), layout)
  const both = replicasInBothQuorums(pair)
  const held = sharedReplicasWithValue(pair)
  return (
    <>
      {contiguousMemberRanges(n, (i) => both.includes(i)).map(([from, to]) => (
        <rect
          key={from}
          className={styles.overlap}
          x={(row[from]?.x ?? 0) - spacing * TINT_SIDE}
          width={(to - from + 2 * TINT_SIDE) * spacing}
          y={read?.top}
          height={(write?.bottom ?? 0) - (read?.top ?? 0)}
        />
      ))}
      {write && <path className={styles.write} d={write.path} />}
      {read && <path className={styles.read} d={read.path} />}
      {row.map(({ x, y }, i) => (
        <g key={i} transform={`translate(${x} ${y})`}>
          <ReplicaCircle radius={radius} state={stateOf(i, pair)} isMet={held.includes(i)} />
          <text className={styles.name} y={radius + 17}>
            {replicaNameAt(i)}
          </text>
        </g>
      ))}
      {write && <QuorumLabel kind="write" outline={write} count={pair.write.length} />}
      {read && <QuorumLabel kind="read" outline={read} count={pair.read.length} />}
    </>
  )
}

type State = 'new' | 'lost' | 'old'

function stateOf(index: number, { write, lost }: QuorumPair): State {
  if (lost.includes(index)) return 'lost'
  return write.includes(index) ? 'new' : 'old'
}

/** Draws a replica with the new value, the old value, or a cross if it lost its data. */
function ReplicaCircle({ radius, state, isMet }: { radius: number; state: State; isMet: boolean }) {
  const arm = Math.min(7, radius * 0.5)
  return (
    <>
      <circle r={radius} className={styles[state]} data-met={isMet} />
      {state === 'lost' ? (
        <path className={styles.cross} d={`M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`} />
      ) : (
        <text className={state === 'new' ? styles.value : styles.older} dy="0.35em">
          {state === 'new' ? 'v2' : 'v1'}
        </text>
      )}
    </>
  )
}

/** Draws a quorum's label on its outline. Shows only the size if the full label does not fit. */
function QuorumLabel({ kind, outline, count }: { kind: 'write' | 'read'; outline: QuorumOutline; count: number }) {
  const { left, right, top, bottom } = outline
  const { name, size, x, y, anchor } =
    kind === 'write'
      ? ({ name: 'Write quorum', size: `W = ${count}`, x: left + 14, y: bottom, anchor: 'start' } as const)
      : ({ name: 'Read quorum', size: `R = ${count}`, x: right - 14, y: top, anchor: 'end' } as const)
  const full = `${name}, ${size}`
  return (
    <text className={styles.set} x={x} y={y} dy="0.35em" textAnchor={anchor}>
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
    contiguousMemberRanges(n, (i) => members.includes(i)).map(([from, to]) => ({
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
        <path key={from} className={styles.write} d={`M${from + 1} ${y}V${y - reach}H${to - 1}V${y}`} fill="none" />
      ))}
      {spans(pair.read).map(({ from, to }) => (
        <path key={from} className={styles.read} d={`M${from + 1} ${y}V${y + reach}H${to - 1}V${y}`} />
      ))}
      {Array.from({ length: n }, (_, i) => (
        <g key={i} transform={`translate(${x(i)} ${y})`}>
          <circle r={radius} className={styles[stateOf(i, pair)]} />
          {stateOf(i, pair) === 'lost' && (
            <path
              className={styles.cross}
              d={`M${-radius} ${-radius}L${radius} ${radius}M${radius} ${-radius}L${-radius} ${radius}`}
            />
          )}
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
