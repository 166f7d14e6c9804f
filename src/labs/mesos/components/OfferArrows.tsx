import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { padRect, rectCenter, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { TONES } from '../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import type { OfferArrow } from '../layout/capsules.ts'
import { type MesosMessageOpener, propsOfMesosMessageShape } from './messageHandlers.ts'

const BADGE = { size: 20, pitch: 25 } as const

/** Draws the offers that frameworks hold, in gray, and their replies. */
export function OfferArrows({
  arrows,
  onOpen,
}: {
  arrows: readonly OfferArrow[]
  onOpen: MesosMessageOpener | undefined
}) {
  return arrows.map(({ curve, label, labelBox, reply, number }) => {
    const tone = reply ? 'message' : 'muted'
    const { x, y } = rectCenter(labelBox)
    const indent = number ? BADGE.pitch : 0
    const left = x - (estimateTextWidth(label, 14, 'code') + indent) / 2
    return (
      <FigureArrow
        key={curve.from.y + label + curve.to.y}
        data-sent-now={reply?.look.sentNow}
        {...(reply && propsOfMesosMessageShape(reply.record.id, onOpen))}
        path={curve}
        tone={tone}
        width={reply ? 3.5 : 1.5}
        label={{ x: left + indent, y, text: label, size: 14, font: 'code', weight: reply ? 600 : 450, anchor: 'start' }}
      >
        {reply && <rect {...padRect(labelBox, 10)} fill="transparent" />}
        {number && (
          <LabeledBox
            box={rectCenteredAt({ x: left + BADGE.size / 2, y }, BADGE.size)}
            shape={{ fill: TONES[tone].ink }}
            text={number}
            size={13}
            weight={650}
            tone="inverse"
          />
        )}
      </FigureArrow>
    )
  })
}
