import { memo, type SVGProps, useRef } from 'react'
import type { ArrowPath } from '../../../../scene/graphics/arrowShape.ts'
import { clamp, easeInOut } from '../../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../../scene/graphics/ringGeometry.ts'
import { createDiamondSvgPath, ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import { paintLine, TONES } from '../../../../scene/graphics/tones.ts'
import type { StepAnimationPhase } from '../../../../store/player/stepAnimation.ts'
import { useStepAnimation } from '../../../../ui/hooks/useStepAnimation.ts'
import { FigureArrow, type FigureArrowProps, redrawFigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { useStateChangeAnimation } from '../../../../ui/stage/useStateChangeAnimation.ts'
import { interpolateOnRing, type RingKeyTransfer } from '../../layout/changeAnimation.ts'

interface AnimatedRingPathProps extends SVGProps<SVGPathElement> {
  /** Returns the path at time `t` (0 to 1) of the animation. Without it, the path does not move. */
  draw: ((t: number) => string) | undefined
  /** The part of the step in which the path moves. By default, it moves while the node's state changes. */
  phase?: StepAnimationPhase
}

/** A path that moves into its final shape `d` during a step. */
export function AnimatedRingPath({ draw, phase = 'changing', ...path }: AnimatedRingPathProps) {
  const element = useRef<SVGPathElement>(null)
  useStepAnimation((animation) => {
    const isWaiting = phase === 'settingOut' && animation.phase === 'changing'
    const t = animation.phase === phase ? easeInOut(animation.progress) : isWaiting ? 0 : 1
    const d = draw && t < 1 ? draw(t) : path.d
    if (d !== undefined && element.current?.getAttribute('d') !== d) element.current?.setAttribute('d', d)
  })
  return <path ref={element} {...path} />
}

type DrawArrow = (t: number) => ArrowPath

/** An arrow that follows `draw`, if it has one, into its final path while the node's state changes. */
export const RingArrow = memo(function RingArrow({
  draw,
  ...arrow
}: FigureArrowProps & { draw?: DrawArrow | undefined }) {
  return draw ? <MovingArrow {...arrow} draw={draw} /> : <FigureArrow {...arrow} />
})

function MovingArrow({ draw, ...arrow }: FigureArrowProps & { draw: DrawArrow }) {
  const element = useRef<SVGGElement>(null)
  useStateChangeAnimation((t) => {
    if (element.current) redrawFigureArrow(element.current, t < 1 ? { ...arrow, path: draw(t) } : arrow)
  })
  return <FigureArrow ref={element} {...arrow} />
}

export const KEY_PAINT = { ...paintLine('inverse', 1.4), fill: TONES.key.line }

/** The last key starts to move about this much later than the first key, as a fraction of the animation's duration. */
const STAGGER = 0.4

interface AnimatedKeyTransferProps {
  handover: RingKeyTransfer
  layout: RingLayout
}

/** Slides the transferred keys along the ring, one after another, from the receiving node to their own positions. */
export function AnimatedKeyTransfer({ handover: { to, keys }, layout }: AnimatedKeyTransferProps) {
  const element = useRef<SVGPathElement>(null)
  useStateChangeAnimation((t) => {
    const diamonds = keys.map((key, i) => {
      const progress = clamp((t - (STAGGER * i) / keys.length) / (1 - STAGGER), 0, 1)
      return createDiamondSvgPath(ringPointAtId(layout, interpolateOnRing(layout, to, Number(key), progress)), 9)
    })
    element.current?.setAttribute('d', t < 1 ? diamonds.join('') : '')
  })
  return <path ref={element} {...KEY_PAINT} data-sliding={keys.join(' ')} />
}
