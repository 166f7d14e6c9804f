import { useMemo } from 'react'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { getDisplayedStepDetails } from '../../../../scene/frameFocus.ts'
import { toSvgTransform } from '../../../../scene/graphics/figureSpace.ts'
import { useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import { AnimatedMessages } from '../../../../ui/stage/AnimatedMessages.tsx'
import { fitRingIntoBox } from '../../../dht/ring/ringSizes.ts'
import { spreadCloseRingNodes } from '../../../dht/ring/spreadCloseRingNodes.ts'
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

/** Smaller shapes would be unreadable, and larger shapes would leave no space for the ring. */
const DESIGN = { extent: 400, minZoom: 0.87, maxZoom: 1.3, margin: 50 }

interface VariantRingProps {
  frame: ChordFrame
  /** All nodes of the run. */
  nodes: readonly DhtId[]
  bits: number
  /** The description for screen readers. */
  label: string
  /** Dims the ring while this variant waits for the other variants. */
  faint: boolean
}

/** The ring of one variant after a step, with the messages in flight. */
export function ChordVariantRing({ frame, nodes, bits, label, faint }: VariantRingProps) {
  const [box, size] = useMeasuredSize()
  const scene = useMemo(() => {
    if (size === undefined) return undefined
    const { space, layout } = fitRingIntoBox(size, 2 ** bits, DESIGN)
    const all = layOutChordRing(
      frame,
      getDisplayedStepDetails(frame),
      spreadCloseRingNodes(layout, nodes),
      undefined,
      TOGGLES,
    )
    return { space, shapes: withFirstLiveSuccessorArrows(all, frame) }
  }, [frame, nodes, size, bits])
  return (
    <div ref={box} className={styles.box}>
      {scene && (
        <svg
          className={`${styles.drawing} ${faint ? styles.faint : ''}`}
          width="100%"
          height="100%"
          role="img"
          aria-label={label}
        >
          <g transform={toSvgTransform(scene.space)}>
            <RingFigure marks={scene.shapes} />
            <AnimatedMessages messages={scene.shapes.messages} onOpen={noop} />
          </g>
        </svg>
      )}
    </div>
  )
}

/** The click handler for messages. It is never called, because this figure ignores pointer events. */
function noop(): void {}
