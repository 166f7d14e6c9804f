import { type SVGProps, useRef } from 'react'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { useStateChangeAnimation } from '../../../../ui/stage/useStateChangeAnimation.ts'
import { type RingLayout, ringPointAtId } from '../../../dht/ring/ringGeometry.ts'
import { interpolateOnRing, type RingKeyTransfer } from '../../layout/changeAnimation.ts'
import styles from './RingFigure.module.css'

/** A pointer that animates to its new target during the step that changes it. */
export function AnimatedRingPointerArrow({
  swing,
  ...path
}: SVGProps<SVGPathElement> & { swing: ((t: number) => string) | undefined }) {
  const element = useRef<SVGPathElement>(null)
  useStateChangeAnimation((t) => {
    const d = swing && t < 1 ? swing(t) : path.d
    if (d !== undefined && element.current?.getAttribute('d') !== d) element.current?.setAttribute('d', d)
  })
  return <path ref={element} {...path} />
}

/** The last key starts to move about this much later than the first key, as a fraction of the animation's duration. */
const STAGGER = 0.4

interface AnimatedKeyTransferProps {
  handover: RingKeyTransfer
  layout: RingLayout
}

/** Slides the transferred keys along the ring, one after another, from the receiving node to their own positions. */
export function AnimatedKeyTransfer({ handover: { to, keys }, layout }: AnimatedKeyTransferProps) {
  const element = useRef<SVGPathElement>(null)
  const half = 9 * layout.zoom
  useStateChangeAnimation((t) => {
    const diamonds = keys.map((key, i) => {
      const progress = clamp((t - (STAGGER * i) / keys.length) / (1 - STAGGER), 0, 1)
      const { x, y } = ringPointAtId(layout, interpolateOnRing(layout, to, Number(key), progress))
      return `M${x} ${y - half}l${half} ${half}l${-half} ${half}l${-half} ${-half}z`
    })
    element.current?.setAttribute('d', t < 1 ? diamonds.join('') : '')
  })
  return (
    <g className={styles.keys}>
      <path ref={element} className={styles.sought} data-sliding={keys.join(' ')} />
    </g>
  )
}
