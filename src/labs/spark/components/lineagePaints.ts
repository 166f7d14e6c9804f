import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { paintLine, paintShape, TONES, type Tone } from '../../../scene/graphics/tones.ts'

/** Returns the outline of data on disk: a sheet of paper with one corner removed. */
export function fileIconSvgPath({ x, y, width, height }: PixelRect): string {
  const corner = Math.min(12, width / 3, height / 3)
  return `M${x} ${y}h${width - corner}l${corner} ${corner}v${height - corner}h${-width}z`
}

const pending = { ...paintShape('faint', 1.5), strokeDasharray: '3 3' }

export const RDD_PARTITION_PAINTS = {
  pending,
  unpersisted: pending,
  new: { ...pending, ...paintShape('changed', 1.5) },
  computing: paintShape('faint', 1.5),
  computed: paintShape('faint'),
  /** A computed partition that is neither part of this step nor of a shuffle whose records are shown. */
  passed: paintShape('background'),
  cached: paintShape('key', 2),
  lost: paintShape('failed', 1.5),
  recomputed: { ...paintShape('joining', 2), strokeDasharray: '5 3' },
}

const paintArrow = (tone: Tone, head: string, width = 1.4) => ({
  ...paintLine(tone, width),
  markerEnd: `url(#head-${head})`,
})

/** In drawing order, so that the important arrows are on top. */
export const LINEAGE_ARROW_PAINTS = {
  band: { ...paintLine('strong', 3), strokeOpacity: 0.1 },
  planned: { ...paintLine('changed', 2.5), strokeOpacity: 0.6 },
  pale: paintArrow('faint', 'pale'),
  used: paintArrow('muted', 'route'),
  computing: paintArrow('plain', 'finger'),
  recomputed: paintArrow('joining', 'recomputed', 2),
  new: paintArrow('changed', 'new', 2),
}

export const SHUFFLE_FILE_PAINTS = {
  pending: paintShape('faint'),
  stored: { ...paintShape('muted'), fill: 'var(--band-b)' },
  lost: { ...paintShape('failed'), fill: 'url(#hatch-fail)' },
  recomputed: { ...paintShape('joining'), fill: TONES.joining.line },
}

/** A file that shows its records needs a light background. */
export const OPEN_FILE_PAINTS = {
  ...SHUFFLE_FILE_PAINTS,
  stored: paintShape('muted'),
  recomputed: paintShape('joining'),
}
