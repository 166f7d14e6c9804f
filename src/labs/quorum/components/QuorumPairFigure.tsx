import { useRef } from 'react'
import { getIntactReplicasInOverlap, type WriteAndReadQuorumPair } from '../../../experiments/quorum/quorumPair.ts'
import type { QuorumPairNames } from '../../../experiments/quorum/sliders/worstCase.ts'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useSlidingNumber } from '../../../ui/hooks/useSlidingNumber.ts'
import { layOutQuorumPair, withSlidingOutlines } from '../layout/pairShapes.ts'
import type { QuorumKind } from '../layout/stageLayout.ts'
import { QuorumFigure } from './QuorumFigure.tsx'
import styles from './QuorumPairFigure.module.css'

interface QuorumPairFigureProps {
  n: number
  pair: WriteAndReadQuorumPair
  /** The figure's accessible name. */
  description: string
  /** Whether the pair is the one that overlaps least. Its outlines slide when W or R changes. */
  isWorstCase?: boolean
  names?: QuorumPairNames | undefined
  /** Makes the replicas buttons that join or leave this quorum. */
  choice?: { readonly kind: QuorumKind; onToggle(replica: number): void } | undefined
  className?: string
}

/** Draws a completed write and a later read with the given quorums, in the same way as a run shows them. */
export function QuorumPairFigure({
  n,
  pair,
  description,
  isWorstCase = false,
  names,
  choice,
  className = '',
  ...attributes
}: QuorumPairFigureProps) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const result = getIntactReplicasInOverlap(pair).length > 0 ? 'fresh' : 'stale'
  const sizes = { write: useSlidingNumber(pair.write.length), read: useSlidingNumber(pair.read.length) }
  const readTitle = isWorstCase ? 'Worst-case read quorum' : 'Read quorum'
  const shapes = size && size.width > 0 && layOutQuorumPair(n, pair, readTitle, size, names)
  return (
    <div ref={box} className={`${styles.box} ${className}`} {...attributes}>
      {shapes && (
        <svg {...size} role="img" aria-label={description} data-worst-case={isWorstCase ? result : undefined}>
          <QuorumFigure shapes={isWorstCase ? withSlidingOutlines(shapes, sizes) : shapes} />
        </svg>
      )}
      {shapes &&
        choice &&
        shapes.replicas.map(({ name, at }, replica) => (
          <button
            key={name}
            type="button"
            className={styles.replica}
            style={{ left: at.x, top: at.y, width: 2 * shapes.layout.radius + 12, aspectRatio: 1 }}
            aria-label={`${name} in the ${choice.kind} quorum`}
            aria-pressed={pair[choice.kind].includes(replica)}
            data-kind={choice.kind}
            data-control
            onClick={() => choice.onToggle(replica)}
          />
        ))}
    </div>
  )
}
