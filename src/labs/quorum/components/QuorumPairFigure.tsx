import { useRef } from 'react'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { layOutQuorumPair } from '../layout/pairShapes.ts'
import { getIntactReplicasInOverlap, type WriteAndReadQuorumPair } from '../pages/explore/quorumPair.ts'
import type { QuorumPairNames } from '../sliders/worstCase.ts'
import { QuorumFigure } from './QuorumFigure.tsx'
import styles from './QuorumPairFigure.module.css'

interface QuorumPairFigureProps {
  n: number
  pair: WriteAndReadQuorumPair
  /** The figure's accessible name. */
  description: string
  /** The name of the read quorum in the figure. */
  readTitle?: string
  names?: QuorumPairNames | undefined
  className?: string
}

/** Draws a completed write and a later read with the given quorums, in the same way as a run shows them. */
export function QuorumPairFigure({
  n,
  pair,
  description,
  readTitle = 'Read quorum',
  names,
  className = '',
  ...attributes
}: QuorumPairFigureProps) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const result = getIntactReplicasInOverlap(pair).length > 0 ? 'fresh' : 'stale'
  return (
    <div ref={box} className={`${styles.box} ${className}`} {...attributes}>
      {size && size.width > 0 && (
        <svg {...size} role="img" aria-label={description} data-worst-case={result}>
          <QuorumFigure shapes={layOutQuorumPair(n, pair, readTitle, size, names)} />
        </svg>
      )}
    </div>
  )
}
