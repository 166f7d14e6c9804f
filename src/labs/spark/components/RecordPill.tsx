import { type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { toneOfShuffleTarget } from '../model/shuffleColors.ts'

interface RecordPillProps {
  rect: PixelRect
  /** The partition that fetches the records. It decides the color. */
  target: number
  look: 'solid' | 'dimmed' | 'junction' | 'unfetched'
  fontSize: number
  text: string
}

/** Draws the records of a shuffle: at a junction, in a shuffle file, or in the slot that awaits them. */
export function RecordPill({ rect, target, look, fontSize, text }: RecordPillProps) {
  const tone = toneOfShuffleTarget(target)
  const { ink, tint } = TONES[tone]
  const paint = {
    solid: { fill: ink },
    dimmed: { fill: tint },
    junction: { fill: TONES.strong.tint, stroke: ink },
    unfetched: { fill: TONES.strong.tint, stroke: ink, strokeDasharray: '3 3' },
  }[look]
  return (
    <>
      <rect {...rect} rx={rect.height / 2} {...paint} />
      <FigureText
        {...rectCenter(rect)}
        text={text}
        size={fontSize}
        weight={600}
        font="code"
        anchor="middle"
        tone={look === 'solid' ? 'inverse' : tone}
      />
    </>
  )
}
