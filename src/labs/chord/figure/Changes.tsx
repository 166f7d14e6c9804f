import { type SVGProps, useRef } from 'react'
import { type RingLayout, ringPointOf } from '../../../scene/ring.ts'
import { useChangeAnimation } from '../../../ui/useChanging.ts'
import { type Handover, partWay } from '../drawing/changeMarks.ts'
import styles from './RingFigure.module.css'

/** A pointer that animates to its new target during the step that changes it. */
export function SwingingPath({
  swing,
  ...path
}: SVGProps<SVGPathElement> & { swing: ((t: number) => string) | undefined }) {
  const element = useRef<SVGPathElement>(null)
  useChangeAnimation((t) => {
    const d = swing && t < 1 ? swing(t) : path.d
    if (d !== undefined && element.current?.getAttribute('d') !== d) element.current?.setAttribute('d', d)
  })
  return <path ref={element} {...path} />
}

/** The delay of the last key behind the first, as a fraction of the animation. */
const LAG = 0.4

/** Slides the transferred keys along the ring, one after another, from the receiving node to their own positions. */
export function SlidingKeys({ handover: { to, keys }, layout }: { handover: Handover; layout: RingLayout }) {
  const element = useRef<SVGPathElement>(null)
  const reach = 9 * layout.zoom
  useChangeAnimation((t) => {
    const diamonds = keys.map((key, i) => {
      const own = Math.min(1, Math.max(0, (t - (LAG * i) / keys.length) / (1 - LAG)))
      const { x, y } = ringPointOf(layout, partWay(layout, to, Number(key), own))
      return `M${x} ${y - reach}l${reach} ${reach}l${-reach} ${reach}l${-reach} ${-reach}z`
    })
    element.current?.setAttribute('d', t < 1 ? diamonds.join('') : '')
  })
  return (
    <g className={styles.keys}>
      <path ref={element} className={styles.sought} data-sliding={keys.join(' ')} />
    </g>
  )
}
