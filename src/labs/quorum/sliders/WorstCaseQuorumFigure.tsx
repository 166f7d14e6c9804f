import { range } from 'd3-array'
import { type ReactNode, useId, useRef } from 'react'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp, type PixelRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { type ElementSize, useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { replicaIndexToName } from '../pages/explore/quorumPair.ts'
import { describeLeastQuorumOverlapFigure } from './sliderText.ts'
import styles from './WorstCaseQuorumFigure.module.css'
import {
  findLeastOverlappingQuorums,
  QUORUM_SLIDER_DEMO_KEY,
  QUORUM_SLIDER_DEMO_NEW_VALUE,
  QUORUM_SLIDER_DEMO_OLD_VALUE,
} from './worstCase.ts'
import { layOutWorstCaseQuorums, type WorstCaseQuorumLayout } from './worstCaseLayout.ts'

/** A completed write, and the read that shares the fewest replicas with it. */
export function WorstCaseQuorumFigure({ sizes }: { sizes: ReplicaCountAndQuorumSizes }) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  return (
    <div ref={box} className={styles.figure} data-figure="">
      {size && <Drawing sizes={sizes} size={size} />}
    </div>
  )
}

function Drawing({ sizes, size }: { sizes: ReplicaCountAndQuorumSizes; size: ElementSize }) {
  const marker = useId()
  const { write, read, isStale, result } = findLeastOverlappingQuorums(sizes)
  const layout = layOutWorstCaseQuorums(sizes, size)
  const { writer, reader, writeQuorum, readQuorum, hasTwoLines } = layout
  const corner = Math.min(24, layout.pitch / 4)
  const writeEnd = writeQuorum.x + writeQuorum.width
  // The width of the part of the write quorum that is outside the read quorum. If the label fits there, it is drawn
  // there.
  const unshared = Math.min(writeEnd, readQuorum.x) - writeQuorum.x
  const writeLabelSpan = unshared >= MIN_LABEL_SPAN ? { ...writeQuorum, width: unshared } : writeQuorum
  return (
    <svg
      {...size}
      role="img"
      aria-label={describeLeastQuorumOverlapFigure(sizes)}
      data-worst-case={isStale ? 'stale' : 'fresh'}
    >
      <marker id={marker} viewBox="0 0 10 10" refX="8" refY="5" markerWidth="6" markerHeight="6" orient="auto">
        <path d="M1 1 9 5 1 9z" className={styles.arrowhead} />
      </marker>
      {!isStale && (
        <rect
          className={styles.overlap}
          x={readQuorum.x}
          y={readQuorum.y}
          width={writeEnd - readQuorum.x}
          height={writeQuorum.y + writeQuorum.height - readQuorum.y}
          rx={corner}
        />
      )}
      <rect className={styles.outline} {...writeQuorum} rx={corner} />
      <rect className={`${styles.outline} ${styles.dashed}`} {...readQuorum} rx={corner} />
      <g className={styles.arrows} markerEnd={`url(#${marker})`}>
        {write.map((i) => (
          <path key={`write ${i}`} d={`M${arrowEnds(layout, writer, write, i).join('L')}`} />
        ))}
        {read.map((i) => (
          <path key={`read ${i}`} d={`M${arrowEnds(layout, reader, read, i).reverse().join('L')}`} />
        ))}
      </g>
      <QuorumLabel outline={writeLabelSpan} names={['Write quorum']} size={`W = ${sizes.w}`} />
      <QuorumLabel outline={readQuorum} names={['Worst-case read quorum', 'Read quorum']} size={`R = ${sizes.r}`} />
      {isStale && (
        <text
          className={styles.noOverlap}
          x={clamp((writeEnd + readQuorum.x) / 2, 44, size.width - 44)}
          y={writeQuorum.y - 9}
        >
          no overlap
        </text>
      )}
      {range(sizes.n).map((i) => (
        <Replica key={i} index={i} sizes={sizes} layout={layout} />
      ))}
      <Client
        box={writer}
        name="1. Writer"
        call={`put(${QUORUM_SLIDER_DEMO_KEY}, ${QUORUM_SLIDER_DEMO_NEW_VALUE})`}
        hasTwoLines={hasTwoLines}
      >
        → ok
      </Client>
      <Client box={reader} name="2. Reader" call={`get(${QUORUM_SLIDER_DEMO_KEY})`} hasTwoLines={hasTwoLines}>
        <tspan className={isStale ? styles.stale : styles.fresh}>
          → {result} ({isStale ? 'stale' : 'fresh'})
        </tspan>
      </Client>
    </svg>
  )
}

/** Returns the two ends of an arrow as "x,y": first at the client, then at the edge of the replica. */
function arrowEnds(
  layout: WorstCaseQuorumLayout,
  client: PixelRect,
  quorum: readonly number[],
  replica: number,
): string[] {
  const { centers, centerY, radius } = layout
  const spacing = Math.min(72, (client.width - 40) / quorum.length)
  const x = rectCenter(client).x + (quorum.indexOf(replica) - (quorum.length - 1) / 2) * spacing
  const y = client.y + client.height + 3
  const centerX = centers[replica] ?? 0
  // A flat arrow would cross the neighboring replicas, so every arrow ends near the top of its circle.
  const angle = clamp(Math.atan2(x - centerX, centerY - y), -0.6, 0.6)
  const distance = radius + 5
  return [`${x},${y}`, `${centerX + distance * Math.sin(angle)},${centerY - distance * Math.cos(angle)}`]
}

const LABEL_FONT_SIZE = 16
/** The outline width needed for the label "Write quorum, W = 10". */
const MIN_LABEL_SPAN = 210

/** Draws the longest label that fits on the bottom edge of an outline. */
function QuorumLabel({ outline, names, size }: { outline: PixelRect; names: readonly string[]; size: string }) {
  const fits = (text: string) => estimateTextWidth(text, LABEL_FONT_SIZE) + 40 <= outline.width
  const label = names.map((name) => `${name}, ${size}`).find(fits) ?? size
  const width = estimateTextWidth(label, LABEL_FONT_SIZE) + 12
  const [x, y] = [rectCenter(outline).x, outline.y + outline.height]
  return (
    <g className={styles.label}>
      <rect {...rectCenteredAt({ x, y }, width, 22)} rx={6} />
      <text x={x} y={y + 5.5}>
        {label}
      </text>
    </g>
  )
}

function Replica({
  index,
  sizes,
  layout,
}: {
  index: number
  sizes: ReplicaCountAndQuorumSizes
  layout: WorstCaseQuorumLayout
}) {
  const { centers, centerY, radius, pitch } = layout
  const x = centers[index]
  const isNew = index < sizes.w
  const isShared = isNew && index >= sizes.n - sizes.r
  const age = isNew ? 'new' : 'old'
  const note = pitch >= 190 && isShared ? 'in both quorums' : pitch >= 130 ? `${age} value` : age
  const fontSize = Math.max(13, radius * 0.58)
  return (
    <g className={styles.replica} data-replica={replicaIndexToName(index)} data-age={age}>
      <circle cx={x} cy={centerY} r={radius} />
      <text className={styles.value} x={x} y={centerY + fontSize * 0.35} fontSize={fontSize}>
        {isNew ? QUORUM_SLIDER_DEMO_NEW_VALUE : QUORUM_SLIDER_DEMO_OLD_VALUE}
      </text>
      <text x={x} y={centerY + radius + 23} fontSize={pitch < 50 ? 13 : 15}>
        <tspan className={styles.name}>{pitch < 36 ? index + 1 : replicaIndexToName(index)}</tspan>
        {pitch >= 90 && <tspan dx={6}>{note}</tspan>}
      </text>
    </g>
  )
}

interface ClientProps {
  box: PixelRect
  name: string
  call: string
  hasTwoLines: boolean
  children: ReactNode
}

function Client({ box, name, call, hasTwoLines, children }: ClientProps) {
  const x = rectCenter(box).x
  return (
    <g className={styles.client} fontSize={hasTwoLines ? 13 : 15.5}>
      <rect {...box} rx={9} />
      <text x={x} y={box.y + (hasTwoLines ? 19 : 26.5)}>
        {name}
        <tspan className={styles.call} {...(hasTwoLines ? { x, dy: 19 } : { dx: 10 })}>
          {call}
        </tspan>
        <tspan dx={hasTwoLines ? 4 : 8}>{children}</tspan>
      </text>
    </g>
  )
}
