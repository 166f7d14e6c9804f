import type { Size } from '../../../scene/graphics/figureSpace.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'

/** The stage's content besides the figure: two Merkle trees, the explanation of a wrong result, or a time axis. */
type QuorumStageAside = 'trees' | 'explanation' | 'timeline'

/** The division of the stage. The figure starts in the upper left corner. */
interface QuorumStageAreas {
  readonly figure: Size
  readonly aside?: PixelRect
  /** The font size of the aside. */
  readonly fontSize: number
}

/** A narrower stage has no space beside the figure. */
export const MIN_WIDTH_FOR_ASIDE = 640
/** The figure needs this height if an explanation is placed below it. */
const MIN_FIGURE_HEIGHT = 236
const TIMELINE_HEIGHT = 64
const TREES = { widthFraction: 0.6, maxHeight: 520, heightBelow: 164, minFigureHeight: 190 } as const
/** `minLength` is the width, in ems, of the single line that is always reserved. `width` is the width of its column. */
const EXPLANATION = { minLength: 88, emsPerCharacter: 0.53, lineHeight: 1.35, width: 230 } as const

/**
 * Divides the stage between the figure and an aside. Trees that fit nowhere get no area.
 *
 * @param textLength The number of characters in the explanation. Only an unusually long text shrinks the figure.
 */
export function divideQuorumStage(size: Size, content: QuorumStageAside | undefined, textLength = 0): QuorumStageAreas {
  const { width, height } = size
  const isWide = width >= MIN_WIDTH_FOR_ASIDE
  const margin = isWide ? 32 : 10
  const fontSize = width >= 1100 ? 14.5 : 13
  const beside = (asideWidth: number, asideHeight: number): QuorumStageAreas => ({
    fontSize,
    figure: { width: width - asideWidth, height },
    aside: { x: width - asideWidth, y: (height - asideHeight) / 2, width: asideWidth - margin, height: asideHeight },
  })
  const below = (asideHeight: number): QuorumStageAreas => ({
    fontSize,
    figure: { width, height: height - asideHeight },
    aside: { x: margin, y: height - asideHeight, width: width - 2 * margin, height: asideHeight },
  })
  if (content === 'timeline') return below(TIMELINE_HEIGHT)
  if (content === 'explanation') {
    const length = Math.max(EXPLANATION.minLength, textLength * EXPLANATION.emsPerCharacter)
    const lineCount = Math.ceil((length * fontSize) / (width - 2 * margin))
    const textHeight = lineCount * EXPLANATION.lineHeight * fontSize + 8
    return isWide && height - textHeight < MIN_FIGURE_HEIGHT ? beside(EXPLANATION.width, height) : below(textHeight)
  }
  if (content === 'trees' && isWide) return beside(width * TREES.widthFraction, Math.min(TREES.maxHeight, height - 16))
  return content && height - TREES.heightBelow >= TREES.minFigureHeight
    ? below(TREES.heightBelow)
    : { figure: size, fontSize }
}
