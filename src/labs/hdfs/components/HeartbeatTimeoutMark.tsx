import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintText } from '../../../scene/graphics/tones.ts'
import type { FigureTextProps } from '../../../ui/marks/FigureText.tsx'
import { LabeledBox } from '../../../ui/marks/LabeledBox.tsx'

interface HeartbeatTimeoutMarkProps extends Pick<FigureTextProps, 'text' | 'size' | 'width'> {
  box: PixelRect
  isMissed: boolean
}

/** A point in the timeout of a silent datanode. It is solid once the time has passed. */
export function HeartbeatTimeoutMark({ isMissed, ...label }: HeartbeatTimeoutMarkProps) {
  const shape = { ...paintLine('failed'), fill: isMissed ? 'var(--fail-ink)' : 'var(--paper)' }
  return <LabeledBox shape={shape} {...paintText(isMissed ? 'inverse' : 'failed')} width={Infinity} {...label} />
}
