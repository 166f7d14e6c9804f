import { useMemo } from 'react'
import { getDisplayedStepDetails } from '../../../../scene/frameFocus.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { type ElementSize, useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import { AnimatedMessages } from '../../../../ui/stage/AnimatedMessages.tsx'
import type { RingLayout } from '../../../dht/ring/ringGeometry.ts'
import { centerOfFigure } from '../../../dht/ring/ringGeometry.ts'
import { RingFigure } from '../../components/ring/RingFigure.tsx'
import { withFirstLiveSuccessorArrows } from '../../layout/bestSuccessors.ts'
import { layOutChordRing } from '../../layout/ringShapes.ts'
import type { ChordFrame } from '../../typedRun.ts'
import styles from './ChordVariantRing.module.css'

/**
 * All toggles are on. The successor pointers of all nodes matter most, because the page compares the rings that they
 * form.
 */
const TOGGLES = { keys: true, ownership: true, pointers: true, route: true } as const

/** The figure size, in pixels, at which the zoom is 1. */
const NORMAL_SIZE = 400
/** Smaller shapes would be unreadable, and larger shapes would leave no space for the ring. */
const ZOOM = { min: 0.87, max: 1.3 } as const

interface VariantRingProps {
  frame: ChordFrame
  bits: number
  /** The description for screen readers. */
  label: string
  /** Dims the ring while this variant waits for the other variants. */
  faint: boolean
}

/** The ring of one variant after a step, with the messages in flight. */
export function ChordVariantRing({ frame, bits, label, faint }: VariantRingProps) {
  const [box, size] = useMeasuredSize()
  const shapes = useMemo(() => {
    if (size === undefined) return undefined
    const all = layOutChordRing(frame, getDisplayedStepDetails(frame), layoutFor(size, 2 ** bits), undefined, TOGGLES)
    return withFirstLiveSuccessorArrows(all, frame)
  }, [frame, size, bits])
  return (
    <div ref={box} className={styles.box}>
      {shapes && (
        <svg
          className={`${styles.drawing} ${faint ? styles.faint : ''}`}
          width="100%"
          height="100%"
          role="img"
          aria-label={label}
        >
          <RingFigure marks={shapes} />
          <AnimatedMessages messages={shapes.messages} zoom={shapes.scene.layout.zoom} onOpen={noop} />
        </svg>
      )}
    </div>
  )
}

/** The click handler for messages. It is never called, because this figure ignores pointer events. */
function noop(): void {}

function layoutFor(figure: ElementSize, size: number): RingLayout {
  const extent = Math.min(figure.width, figure.height)
  const zoom = clamp(extent / NORMAL_SIZE, ZOOM.min, ZOOM.max)
  // Leave space for the pointers outside the ring.
  const radius = Math.max(40, extent / 2 - 50 * zoom)
  return { centre: centerOfFigure(figure), radius, size, zoom }
}
