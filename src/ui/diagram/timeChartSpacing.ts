import { isNarrowBox, type Size } from '../../scene/graphics/figureSpace.ts'

/** A lower chart has the smallest text and little space around its rows. */
const MIN_SPACIOUS_HEIGHT = 380
/** The vertical positions of the two lines of labels and of the first row, and the space for the axis. */
const SPACIOUS = { nowY: 18, labelY: 40, top: 56, axisHeight: 22, margin: 32 }
const LOW = { nowY: 9, labelY: 26, top: 36, axisHeight: 14, margin: 23 }

export function getTimeChartSpacing(size: Size) {
  const isLow = size.height < MIN_SPACIOUS_HEIGHT
  const spacing = { ...(isLow ? LOW : SPACIOUS), isLow, fontSize: isLow ? 13 : Math.max(15, size.width / 90) }
  return isNarrowBox(size) ? { ...spacing, margin: 12, fontSize: 13 } : spacing
}
