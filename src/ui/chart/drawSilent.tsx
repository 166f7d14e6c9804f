import type { ReactNode } from 'react'
import type { Size } from '../useSize.ts'
import { Drawing } from './Drawing.tsx'
import { layOut } from './layout.ts'
import { PAGE } from './palette.ts'
import type { Picture } from './picture.ts'

const FONT_px = 20

/** Draws a chart without tick labels and reference curves, as the thumbnail of a lecture stop. */
export function drawSilent(whole: Picture, size: Size): ReactNode {
  const picture = { ...whole, curves: whole.curves.filter(({ tone }) => tone !== 'reference') }
  const measure = (text: string) => text.length * FONT_px * 0.55
  const { x, y, ...layout } = layOut(picture, { ...size, fontSize: FONT_px, small: true, measure })
  // A thumbnail has no space for tick labels.
  const silent = { ...layout, x: { ...x, ticks: [] }, y: { ...y, ticks: [] } }
  return <Drawing chart={picture} layout={silent} fontSize={FONT_px} small palette={PAGE} />
}
