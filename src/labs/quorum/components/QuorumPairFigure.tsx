import { useRef } from 'react'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useSlidingNumber } from '../../../ui/hooks/useSlidingNumber.ts'
import { layOutQuorumPair, withSlidingOutlines } from '../layout/pairShapes.ts'
import { getIntactReplicasInOverlap, type WriteAndReadQuorumPair } from '../pages/explore/quorumPair.ts'
import type { QuorumPairNames } from '../sliders/worstCase.ts'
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
  className?: string
}

/** Draws a completed write and a later read with the given quorums, in the same way as a run shows them. */
export function QuorumPairFigure({
  n,
  pair,
  description,
  isWorstCase = false,
  names,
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
    </div>
  )
}
